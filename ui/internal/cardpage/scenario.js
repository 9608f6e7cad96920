"use strict"
// A scenario is a sequence of cards. Its page holds them all. The page for links to runs holds
// none: it loads the program, which plays the run in the address and draws each card on demand.
{
	const { byId, box, addElement, announce, showStatus, readData, withShapes, drawPicture } = cardView
	const next = /** @type {HTMLButtonElement} */ (byId("next")), back = /** @type {HTMLButtonElement} */ (byId("back"))
	const seek = /** @type {HTMLInputElement} */ (byId("seek")), terminalLink = byId("program")
	const terminalPage = (terminalLink.getAttribute("href") ?? "").split("#")[0]
	const readAddress = () => {
		try {
			return decodeURIComponent(location.hash.slice(1))
		} catch {
			return location.hash.slice(1)
		}
	}

	// showDeck runs the page. The address is prefix followed by a step. cardAt returns a card with
	// its pictures.
	/** @param {Deck} deck @param {(index: number) => Card} cardAt @param {string} prefix @param {string} firstStep */
	const showDeck = ({ cards, next: nextURL, then: nextTitle }, cardAt, prefix, firstStep) => {
		/** @type {string[][]} */
		const givenAnswers = cards.map(() => [])
		const last = cards.length - 1, lastStep = cards.reduce((most, card) => Math.max(most, card.step ?? 0), 0)
		let index = 0, addressTimer = 0

		/** @param {Card} card */
		const pointOf = card => card.at.slice(card.at.lastIndexOf("@") + 1)
		// findCard returns the first card at a step number, a point such as b7, a mark or "end". An
		// unknown step leads to the end, as in the full app.
		/** @param {string} step */
		const findCard = step => {
			const found = step === "" ? 0 : cards.findIndex(card => [String(card.step ?? 0), pointOf(card), card.mark].includes(step))
			return step === "end" || found < 0 ? last : found
		}

		const render = () => {
			const card = cardAt(index), open = questionView.isOpen(card, givenAnswers[index])
			const state = !open && card.revealed || card
			drawPicture(state)
			showStatus([{ text: `step ${card.step ?? 0} of ${lastStep}`, tone: "step" }, ...state.status ?? []])
			box.replaceChildren()
			if (card.title) addElement("h2", card.title)
			addElement("p", card.text ?? "", card.kind === "ask" ? "task" : "")
			questionView.render(card, givenAnswers[index], "", (_, given) => {
				givenAnswers[index] = given
				render()
			})
			for (const { text, tone } of state.outcomes ?? []) addElement("p", text, "outcome " + (tone ?? ""))
			if (state.why) {
				const details = addElement("details", "", "why")
				addElement("summary", "Why?", "", details)
				addElement("p", state.why, "", details)
			}
			next.textContent = open && index < last ? "Skip" : index === last && nextTitle || "Next"
			next.disabled = index === last && !nextURL
			back.disabled = index === 0
			seek.value = String(index)
			seek.setAttribute("aria-valuetext", `step ${card.step ?? 0}`)
			terminalLink.setAttribute("href", terminalPage + "#" + encodeURI(card.at))
			clearTimeout(addressTimer) // browsers limit the rate of history updates
			addressTimer = setTimeout(() => history.replaceState(null, "", "#" + prefix + pointOf(card).replace(/^a(?=\d)/, "")), 100)
		}
		/** @param {number} to */
		const goToCard = to => {
			index = Math.max(0, Math.min(last, to))
			render()
			box.scrollTo(0, 0)
			announce([...box.children].filter(part => part.tagName !== "DETAILS").map(part => part.textContent).join(" "))
		}
		next.onclick = () => index < last ? goToCard(index + 1) : location.assign(nextURL)
		back.onclick = () => goToCard(index - 1)
		seek.max = String(last)
		seek.oninput = () => goToCard(+seek.value)
		questionView.bindKeys(() => goToCard(index + 1), () => goToCard(index - 1), key => {
			if (key === "Home" || key === "End") goToCard(key === "Home" ? 0 : last)
			return key === "Home" || key === "End"
		})
		cardView.onTap(({ choice }) => choice && choice === cardAt(Math.min(last, index + 1)).arrival ? () => goToCard(index + 1) : undefined)
		addEventListener("hashchange", () => readAddress().startsWith(prefix) ? goToCard(findCard(readAddress().slice(prefix.length))) : location.reload())
		index = findCard(firstStep)
		render()
	}

	const openLink = async () => {
		const [link, step = "end"] = readAddress().split("@")
		terminalLink.setAttribute("href", terminalPage + location.hash)
		const line = addElement("p", "Loading the simulator."), bar = addElement("progress", "")
		bar.setAttribute("aria-label", "Download")
		try {
			if (!link) throw new Error("the address has no run after its #")
			const program = await startProgram((_, text) => line.textContent = "Loading the simulator: " + text)
			/** @type {Deck} */
			const deck = parseReply(program.openRun(link))
			document.title = deck.title + " · synod"
			document.querySelector("h1")?.replaceChildren(deck.title ?? "")
			/** @type {Card[]} */
			const drawn = []
			showDeck(deck, i => drawn[i] ??= parseReply(program.drawCard(i)), link + "@", step)
		} catch (e) {
			bar.remove()
			line.textContent = "This run cannot be opened: " + /** @type {Error} */ (e).message
			line.className = "bad"
			addEventListener("hashchange", () => location.reload())
		}
	}
	const openScenario = async () => {
		/** @type {Deck} */
		const deck = await readData()
		/** @param {Card} card @returns {Card} */
		const complete = card => ({ ...withShapes(card, deck.shapes), revealed: card.revealed && complete(card.revealed) })
		showDeck(deck, i => complete(deck.cards[i]), "", readAddress())
	}
	if (byId("data").textContent) openScenario()
	else openLink()
}
