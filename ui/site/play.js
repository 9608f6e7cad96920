"use strict"
// A running cluster, on the front page and the play page. The page holds a precomputed demo, which
// loops until the program has loaded. The program then continues from the frame on screen.
/**
 * @typedef {{ id: string, name: string, client?: boolean, down?: boolean, leads?: boolean }} Host
 * @typedef {Drawing & { description: string, status: Remark[] | null, hosts: Host[], running: boolean, split?: boolean, lossless?: boolean, notes?: Remark[], drops?: { text: string, line: string }[] }} Frame
 * @typedef {{ protocol: string, interval: number, portrait: Frame[], landscape: Frame[], shapes: string[] }} Demo
 */
cardView.readData().then((/** @type {Demo} */ demo) => {
	const { byId, box, picture, landscape, reducedMotion, addElement, announce, showStatus, withShapes, findChips, moveChip, paint } = cardView
	/** @param {string} id */
	const control = id => /** @type {HTMLInputElement} */ (byId(id))
	const pause = control("pause"), hasControls = Boolean(document.getElementById("controls"))
	const HINT = "Tap a node to crash or restart it. Tap a message to drop it."

	/** @type {any} */
	let program = null
	let demoIndex = 0, running = !reducedMotion.matches, caption = "A recorded Raft run. Loading the simulator."
	/** @type {Frame} */
	let frame

	// Chips glide from their progress in the previous frame to that in the new one.
	/** @type {Map<string, number>} */
	let progressOf = new Map()
	/** @param {boolean} glide */
	const placeChips = glide => {
		const before = progressOf
		progressOf = new Map()
		for (const chip of frame.running ? findChips() : []) {
			const key = chip.dataset.sent + " " + chip.dataset.choice, to = Number(chip.dataset.progress)
			const { x, y, width, height } = /** @type {SVGRectElement} */ (chip.firstElementChild)
			const centre = { x: x.baseVal.value + width.baseVal.value / 2, y: y.baseVal.value + height.baseVal.value / 2 }
			moveChip(chip, glide ? before.get(key) ?? to : to, to, centre, { duration: glide ? demo.interval : 0, fill: "forwards" })
			progressOf.set(key, to)
		}
	}

	// rebuild fills an element again only if its content has changed, which keeps focus and taps.
	/** @param {HTMLElement} element @param {unknown} content @param {() => void} fill */
	const rebuild = (element, content, fill) => {
		if (element.dataset.content === JSON.stringify(content)) return
		element.dataset.content = JSON.stringify(content)
		element.replaceChildren()
		fill()
	}
	/** @param {boolean} [glide] */
	const render = (glide = false) => {
		frame = program ? parseReply(program.drawFrame(landscape.matches)) : withShapes((landscape.matches ? demo.landscape : demo.portrait)[demoIndex], demo.shapes)
		if (program) running = frame.running
		paint(frame, (frame.shapes ?? []).join(""), frame.description)
		placeChips(glide && !reducedMotion.matches)
		showStatus(frame.status ?? [])
		const notes = frame.notes ?? [{ text: earlyTaps.length && !program ? caption.replace("A recorded Raft run.", "Your tap takes effect in a moment.") : caption }]
		rebuild(box, notes, () => {
			for (const { text, tone } of notes) addElement("p", text, tone)
			if (frame.notes) announce(notes.map(note => note.text).join(" "))
		})
		rebuild(pause, running, () => pause.append(running ? "Pause" : "Run"))
		if (hasControls) renderControls()
	}
	const renderControls = () => {
		const servers = frame.hosts.filter(host => !host.client), partition = byId("partition"), drops = frame.drops ?? []
		rebuild(byId("hosts"), servers.map(host => host.id), () => {
			for (const { id } of servers) addElement("button", "", "", byId("hosts")).onclick = () => act("host", id)
		})
		servers.forEach(({ name, down }, i) => {
			const button = /** @type {HTMLButtonElement} */ (byId("hosts").children[i])
			rebuild(button, [name, down], () => button.append(down ? "↻ " + name : name))
			button.setAttribute("aria-label", (down ? "Restart " : "Crash ") + name)
			button.className = down ? "bad" : ""
			button.disabled = !program
		})
		rebuild(partition, Boolean(frame.split), () => partition.append(frame.split ? "Heal" : "Partition"))
		rebuild(byId("drops"), drops, () => {
			for (const { text, line } of drops) addElement("button", "Drop " + text, "", byId("drops")).onclick = () => act("drop", line)
		})
		control("leader").disabled = !program || !servers.some(host => host.leads)
		control("loss").disabled = !program || Boolean(frame.lossless)
	}

	// act sends an action to the cluster; see Cluster.Act in ui/cards.
	/** @param {string} action @param {string} [argument] */
	const act = (action, argument = "") => {
		program.act(action, argument)
		render()
	}
	const tick = () => {
		setTimeout(tick, demo.interval)
		if (!running || document.hidden) return
		if (program) program.advance(demo.interval * (hasControls ? +control("speed").value : 1))
		else if (earlyTaps.length === 0) demoIndex = (demoIndex + 1) % demo.portrait.length
		render(true)
	}

	// startCluster replaces the cluster by a new one with the settings of the controls.
	const startCluster = () => {
		const protocol = control("protocol").value
		try {
			parseReply(program.startCluster(protocol, Math.floor(Math.random() * 2 ** 32)))
		} catch (e) { // a protocol that only the full app has
			caption = /** @type {Error} */ (e).message
			return render()
		}
		caption = HINT
		history.replaceState(null, "", "#" + protocol)
		for (const id of ["clients", "loss"]) program.act(id, control(id).checked ? "on" : "off")
		act(reducedMotion.matches ? "pause" : "run")
	}
	const enableControls = () => {
		for (const element of document.querySelectorAll("[disabled]")) element.removeAttribute("disabled")
		for (const button of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-action]"))) button.onclick = () => act(button.dataset.action ?? "")
		for (const id of ["clients", "loss"]) control(id).onchange = () => act(id, control(id).checked ? "on" : "off")
		byId("leader").onclick = () => act("host", frame.hosts.find(host => host.leads)?.id)
		byId("partition").onclick = () => act(frame.split ? "heal" : "partition")
		byId("again").onclick = control("protocol").onchange = startCluster
		const wanted = location.hash.slice(1)
		if (wanted !== demo.protocol && [...document.querySelectorAll("option")].some(option => option.value === wanted && option.parentElement?.id === "protocol")) {
			control("protocol").value = wanted
			startCluster()
		}
	}

	pause.disabled = false
	pause.onclick = () => {
		running = !running
		if (program) act(running ? "run" : "pause")
		else render()
		if (!running) announce(frame.description)
	}
	// A tap during the download freezes the demo at its frame, and takes effect once the program is there.
	/** @type {[string, string][]} */
	const earlyTaps = []
	/** @param {string} action @param {string} argument */
	const tap = (action, argument) => {
		if (program) return act(action, argument)
		if (!earlyTaps.some(([, earlier]) => earlier === argument)) earlyTaps.push([action, argument])
		render()
	}
	cardView.onTap(({ host, choice }) => host ? () => tap("host", host) : choice ? () => tap("drop", choice) : undefined)
	landscape.addEventListener("change", () => render())
	if (hasControls) control("protocol").value = demo.protocol
	render()
	setTimeout(tick, demo.interval)

	/** @param {string} text */
	const setCaption = text => {
		if (text === caption) return
		caption = text
		if (!running) render()
	}
	startProgram((_, text) => setCaption("A recorded Raft run. Loading the simulator: " + text)).then(loaded => {
		parseReply(loaded.resumeDemo(demoIndex))
		program = loaded
		caption = HINT
		act(running ? "run" : "pause")
		for (const [action, argument] of earlyTaps.splice(0)) act(action, argument)
		if (hasControls) enableControls()
		render()
	}).catch(e => setCaption("A recorded Raft run. The simulator did not load. " + e.message))
})
