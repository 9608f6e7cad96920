"use strict"
// questionView shows the multiple-choice questions of lessons and scenarios.
/**
 * @typedef {{ text: string, right?: boolean, because?: string }} Answer
 * @typedef {Illustration & { kind?: string, title?: string, text?: string, answers?: Answer[], because?: string, parts?: string[], says?: string[], at: string, mark?: string, hold?: number, caption?: string, routine?: boolean, crash?: string, status?: Remark[], outcomes?: Remark[], why?: string, revealed?: Card, scene: string, card: number, seen?: number, of?: number, found?: boolean }} Card
 * @typedef {Remark & { step: number, card: number, before?: boolean }} Line
 * @typedef {Timeline & { columns: number[] }} Track
 * @typedef {{ about: string, first: number, hides?: boolean, portrait: Track, landscape: Track }} Recording
 * @typedef {{ id: string, title?: string, runs?: Record<number, string>, lines?: Line[], recordings?: Recording[], cards: Card[], shapes: string[], rewordings?: Record<string, string>, next: string, then: string }} Deck
 */
const questionView = (() => {
	const { box, addElement, announce } = cardView

	// isOpen reports whether a card still awaits an answer. A wrong answer that has its own reason
	// leaves the question open.
	/** @param {Card} card @param {string[]} given */
	const isOpen = (card, given) => card.kind === "ask" && !card.answers?.some(a => given.includes(a.text) && (a.right || !a.because))

	// Answers appear in the same order as in the full app; see show.Order. Without a seed, they keep the card's order.
	/** @param {string} text */
	const hashRank = text => new TextEncoder().encode(text).reduce((sum, byte) => BigInt.asUintN(64, (sum ^ BigInt(byte)) * 0x100000001b3n), 0xcbf29ce484222325n)
	/** @param {Card} card @param {string | null} seed */
	const orderAnswers = (card, seed) => seed === null ? card.answers ?? [] : (card.answers ?? [])
		.map(answer => ({ answer, rank: hashRank(`${seed}\0${card.text}\0${answer.text}`) }))
		.sort((a, b) => a.rank < b.rank ? -1 : 1)
		.map(a => a.answer)

	// render adds a button for each answer. onAnswer receives the chosen answer and all that have
	// now been given, and must render the card again.
	/** @param {Card} card @param {string[]} given @param {string | null} seed @param {(answer: Answer, given: string[]) => void} onAnswer */
	const render = (card, given, seed, onAnswer) => {
		const open = isOpen(card, given)
		for (const answer of orderAnswers(card, seed)) {
			const last = answer.text === given.at(-1)
			if (!open && !answer.right && !last) continue
			const sign = open && !given.includes(answer.text) ? "" : answer.right ? "✓ " : "✗ "
			const button = addElement("button", sign + answer.text, "choice " + (sign && (answer.right ? "right" : "wrong")))
			if (last) addElement("p", answer.because || card.because || card.answers?.find(a => a.right)?.because || "", "because")
			if (!open) button.setAttribute("aria-disabled", "true")
			else button.onclick = () => {
				const all = [...given.filter(text => text !== answer.text), answer.text]
				onAnswer(answer, all)
				showReason(answer, isOpen(card, all))
			}
		}
	}
	/** @param {Answer} answer @param {boolean} stillOpen */
	const showReason = (answer, stillOpen) => {
		const why = box.querySelector(".because"), button = /** @type {HTMLElement | null | undefined} */ (why?.previousElementSibling)
		announce((answer.right ? "Right. " : "Wrong. ") + (why?.textContent ?? ""))
		;(stillOpen ? button : cardView.byId("next"))?.focus({ preventScroll: true })
		why?.scrollIntoView({ block: "nearest" })
	}

	// bindKeys lets the arrow keys, enter and space turn the cards, and digits pick a choice.
	// otherKey reports whether it has handled any other key.
	/** @param {() => void} forward @param {() => void} back @param {(key: string) => boolean} otherKey */
	const bindKeys = (forward, back, otherKey) => addEventListener("keydown", e => {
		if (e.ctrlKey || e.metaKey || e.altKey) return
		const presses = e.target instanceof Element && e.target.closest("a, button, select, summary")
		if (e.key === "ArrowRight" || !presses && (e.key === "Enter" || e.key === " ")) forward()
		else if (e.key === "ArrowLeft") back()
		else if (e.key >= "1" && e.key <= "9") /** @type {HTMLElement | undefined} */ (box.querySelectorAll(".choice")[+e.key - 1])?.click()
		else if (!otherKey(e.key)) return
		e.preventDefault()
	})

	return { isOpen, render, bindKeys }
})()
