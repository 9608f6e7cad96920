"use strict"
// storage keeps the program's files in localStorage, for disk.js and progress.js. A file is stored as
// "inode mtime data", with one character per byte. A write throws if the browser has no room or forbids storage.
/** @typedef {{ ino: number, time: number, data: string }} StoredFile */
const storage = (() => {
	const KEY_PREFIX = "synod:"
	const COURSE_FILE = "/this browser/synod/course.json"

	/** @param {string} key */
	const readItem = key => {
		try {
			return localStorage.getItem(key)
		} catch {
			return null
		}
	}
	const listPaths = () => {
		try {
			return Object.keys(localStorage).filter(key => key.startsWith(KEY_PREFIX + "/")).map(key => key.slice(KEY_PREFIX.length))
		} catch {
			return []
		}
	}
	/** @param {string} path @returns {StoredFile | null} */
	const readFile = path => {
		const all = readItem(KEY_PREFIX + path)
		if (all === null) return null
		const [ino, time] = all.split(" ", 2)
		return { ino: +ino, time: +time, data: all.slice(ino.length + time.length + 2) }
	}
	/** @param {string} path @param {number} ino @param {string} data */
	const writeFile = (path, ino, data) => localStorage.setItem(KEY_PREFIX + path, `${ino} ${Date.now()} ${data}`)
	/** @param {string} path */
	const removeFile = path => localStorage.removeItem(KEY_PREFIX + path)
	const newInode = () => Math.floor(Math.random() * 2 ** 50)

	// The progress file has no rounds of Decide, and loses a lesson's place to a move in its exercise. So a stop of the course
	// whose end the student has reached gets an item, named after its address.
	const END_PREFIX = "synod round "
	/** @param {string} stop */
	const hasReachedEnd = stop => readItem(END_PREFIX + stop) !== null
	/** @param {string} stop @param {boolean} isReached */
	const setReachedEnd = (stop, isReached) => {
		try {
			isReached ? localStorage.setItem(END_PREFIX + stop, "finished") : localStorage.removeItem(END_PREFIX + stop)
		} catch {} // the list then offers it again
	}

	// Browsers store about five million characters, of which recordings may use half. The short recording of a lesson
	// holds the student's moves, so it is progress, and is never refused.
	const RECORDINGS_LIMIT = 2.5e6, LESSON_RECORDING_LIMIT = 50e3
	/** @param {string} path */
	const isRecording = path => path.includes(".synod") // also the temporary file of a rescued run
	/** @param {string} path */
	const sizeOf = path => path.length + (readItem(KEY_PREFIX + path)?.length ?? 0)
	/** @param {string[]} paths */
	const totalSize = paths => paths.reduce((sum, path) => sum + sizeOf(path), 0)
	// mayGrow reports whether a file may become longer by some characters.
	/** @param {string} path @param {number} growth */
	const mayGrow = (path, growth) => {
		const isProgress = !isRecording(path) || /-L\d\d-/.test(path) && sizeOf(path) + growth <= LESSON_RECORDING_LIMIT
		return isProgress || totalSize(listPaths().filter(isRecording)) + growth <= RECORDINGS_LIMIT
	}

	// findOldRecordings returns the older half, by size, of the recordings that neither the progress nor the open run needs.
	/** @param {string} [openPath] */
	const findOldRecordings = openPath => {
		const course = readFile(COURSE_FILE)?.data ?? ""
		const spare = listPaths().filter(path => isRecording(path) && path !== openPath && !course.includes(path))
		spare.sort((a, b) => (readFile(a)?.time ?? 0) - (readFile(b)?.time ?? 0))

		const old = []
		for (let left = totalSize(spare) / 2; left > 0; left -= sizeOf(spare[old.length - 1])) old.push(spare[old.length])
		return old
	}
	// deleteOldRecordings deletes those, if the user agrees.
	/** @param {string} [openPath] */
	const deleteOldRecordings = openPath => {
		const old = findOldRecordings(openPath), which = old.length === 1 ? "recording" : old.length + " recordings"
		if (confirm(`Delete the oldest ${which} in this browser? Your progress in the course is kept.`)) old.forEach(removeFile)
	}

	return {
		COURSE_FILE, readItem, listPaths, readFile, writeFile, removeFile, newInode, hasReachedEnd, setReachedEnd, mayGrow, findOldRecordings,
		deleteOldRecordings,
	}
})()
