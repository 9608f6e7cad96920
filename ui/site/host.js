"use strict"
// startProgram loads the WebAssembly program of the card pages (see course/main_js.go), and
// resolves with its functions. callbacks are the page's functions that the program may call.
/** @param {(stalled: boolean, text: string, done: number) => void} onProgress @param {object} [callbacks] @returns {Promise<any>} */
const startProgram = (onProgress, callbacks) => new Promise((resolve, reject) => {
	const { program = "", size = "", version } = /** @type {HTMLElement} */ (document.getElementById("data")).dataset
	const yieldChannel = new MessageChannel()
	const synod = {
		...callbacks,
		version,
		/** @param {() => void} callback */
		rest(callback) {
			yieldChannel.port1.onmessage = callback
			yieldChannel.port2.postMessage(null)
		},
		ready: () => resolve(synod),
	}
	Object.assign(globalThis, { synod })
	loadProgram(program, +size, onProgress).catch(reject)
})

// parseReply returns the value in a reply of the program, or throws its error.
/** @param {string} reply */
const parseReply = reply => {
	const { value, error } = JSON.parse(reply)
	if (error) throw new Error(error)
	return value
}
