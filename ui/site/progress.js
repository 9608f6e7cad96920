"use strict"
// progress is what the student has done in the course. The pages share the full app's progress file (see store.Progress),
// and keep the answers that were given on them beside it. Another tab may change either, so nothing is cached.
/**
 * @typedef {{ scene: string, card: number, seen?: number, of?: number, run?: string }} Place
 * @typedef {{ lesson: string, question: string }} Missed
 * @typedef {{ synod: number, lessons: Record<string, object>, missed: Missed[], places: Record<string, Place>, last?: string, seed?: string }} Course
 * @typedef {Record<string, string[]>} Answers by the text of the question; an empty list marks a skipped one
 */
const progress = (() => {
	// createStore returns a stored value. An update that cannot be written applies to this page only, until a flush succeeds.
	/** @template T @param {() => T} load @param {(value: T) => void} save */
	const createStore = (load, save) => {
		/** @type {((value: T) => void)[]} */
		const pending = []
		const read = () => {
			const value = load()
			for (const edit of pending) edit(value)
			return value
		}
		const flush = () => {
			try {
				if (pending.length > 0) save(read())
				pending.length = 0
			} catch {} // isSaved reports it
		}
		/** @param {(value: T) => void} edit */
		const update = edit => {
			pending.push(edit)
			flush()
		}
		return { read, update, flush, isSaved: () => pending.length === 0 }
	}
	/** @param {string | null} text */
	const parseJSON = text => {
		try {
			return JSON.parse(text ?? "")
		} catch {
			return undefined
		}
	}

	const VERSION = 1
	/** @returns {Course} */
	const loadCourse = () => {
		const file = storage.readFile(storage.COURSE_FILE)
		const stored = file ? parseJSON(new TextDecoder().decode(Uint8Array.from(file.data, c => c.charCodeAt(0)))) : { synod: VERSION }
		return { ...stored, lessons: stored?.lessons ?? {}, missed: stored?.missed ?? [], places: stored?.places ?? {} }
	}
	/** @param {Course} course */
	const saveCourse = course => {
		if (course.synod !== VERSION) throw new Error("the file is unreadable, or of another version")
		const data = Array.from(new TextEncoder().encode(JSON.stringify(course)), byte => String.fromCharCode(byte)).join("")
		storage.writeFile(storage.COURSE_FILE, storage.readFile(storage.COURSE_FILE)?.ino ?? storage.newInode(), data)
	}

	/** @param {string} lesson */
	const openAnswers = lesson => createStore(
		() => /** @type {Answers} */ ({ ...parseJSON(storage.readItem("synod lesson " + lesson)) }),
		answers => localStorage.setItem("synod lesson " + lesson, JSON.stringify(answers)),
	)

	// describeReview returns words such as "Review 3 questions: 2 missed, 1 skipped".
	/** @param {number} missed @param {number} skipped */
	const describeReview = (missed, skipped) => {
		const total = missed + skipped, noun = total === 1 ? "question" : "questions"
		if (missed && skipped) return `Review ${total} ${noun}: ${missed} missed, ${skipped} skipped`
		return `Review ${total} ${missed ? "missed" : "skipped"} ${noun}`
	}

	// The rounds of Decide run in the terminal view, which cannot load from a file, and needs room for letters of 12 pixels.
	const canPlayRounds = () => location.protocol !== "file:" && innerWidth >= 360 && innerHeight >= 540

	return { course: createStore(loadCourse, saveCourse), openAnswers, describeReview, canPlayRounds }
})()
