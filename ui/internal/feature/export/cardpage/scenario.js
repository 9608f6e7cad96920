"use strict"
// A scenario is a sequence of cards. Its page holds them all. The page for links to runs holds
// none: it loads the program, which plays the run in the address and draws each card on demand.
{
	const { byId, box, picture, landscape, addElement, announce, showStatus, readData, withShapes, drawPicture } = cardView
	const next = /** @type {HTMLButtonElement} */ (byId("next")), back = /** @type {HTMLButtonElement} */ (byId("back"))
	const seek = /** @type {HTMLInputElement} */ (byId("seek")), autoplay = /** @type {HTMLButtonElement} */ (byId("autoplay"))
	const chapterMenu = /** @type {HTMLSelectElement} */ (byId("chapters")), speedMenu = /** @type {HTMLSelectElement} */ (byId("speed"))
	const terminalLink = document.getElementById("program") // an exported page has none
	const terminalPage = (terminalLink?.getAttribute("href") ?? "").split("#")[0]
	// The manual's player stays on its scenario: another page would open inside the frame.
	const isPlayer = window.name === "synod-player"
	if (isPlayer) document.querySelectorAll("nav a").forEach(link => link.remove())
	const readAddress = () => {
		try {
			return decodeURIComponent(location.hash.slice(1))
		} catch {
			return location.hash.slice(1)
		}
	}

	/** @param {Card} card */
	const pointOf = card => card.at.slice(card.at.lastIndexOf("@") + 1)
	// An address names a point, without the letter of the first branch. If several cards show that point, such as a
	// note and a question, a query such as ?card=2 selects a later one.
	/** @param {Card} card */
	const shortPointOf = card => pointOf(card).replace(/^a(?=\d)/, "")
	/** @param {Card[]} cards @param {string} point */
	const cardsAt = (cards, point) => cards.flatMap((card, at) => shortPointOf(card) === point ? [at] : [])
	// findCard returns a card at a step number, a point such as b7, a mark or "end": the one with the given number, or
	// else the first. An unknown step leads to the end, as in the full app.
	/** @param {Card[]} cards @param {string} step */
	const findCard = (cards, step, number = 1) => {
		const named = cardsAt(cards, step)
		const found = named[number - 1] ?? (step === "" ? 0 : named[0] ?? cards.findIndex(card =>
			card.kind !== "overview" && [String(card.step ?? 0), pointOf(card), card.mark].includes(step)))
		return step === "end" || found < 0 ? cards.length - 1 : found
	}
	const readCardNumber = () => Number(new URLSearchParams(location.search).get("card"))

	// fitOverview enlarges the picture above a list until its letters can be read. If that leaves no room for the start
	// of the list, the picture gives way. That of a link's first step gives way to every fault of the author's.
	const MIN_LETTER_PX = 10.5
	const fitOverview = () => {
		const stage = /** @type {HTMLElement} */ (picture.parentElement)
		stage.style.maxHeight = picture.style.display = ""
		if (!document.body.classList.contains("overview") || landscape.matches) return

		const measureLetters = () => Math.min(...[...picture.querySelectorAll("text")].map(text => parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.d ?? 1)))
		const growth = picture.clientHeight * (MIN_LETTER_PX / measureLetters() - 1)
		if (growth > 0) stage.style.maxHeight = Math.ceil(stage.offsetHeight + growth + 1) + "px"

		const lines = [...box.querySelectorAll(".line")], opensLink = document.body.classList.contains("opens-link")
		const lastWanted = opensLink ? lines.filter(line => line.matches(".action")).at(-1) ?? lines[0] : lines.slice(0, 3).at(-1)
		const hidesList = lastWanted && lastWanted.getBoundingClientRect()[opensLink ? "bottom" : "top"] + box.scrollTop > box.getBoundingClientRect().bottom
		if (hidesList || measureLetters() < MIN_LETTER_PX - 0.5) picture.style.display = "none"
	}

	// showDeck runs the page. The address is prefix followed by a step. cardAt returns a card with
	// its pictures.
	/** @param {Deck} deck @param {(index: number) => Card} cardAt @param {string} prefix @param {string} firstStep */
	const showDeck = ({ id, cards, runs, lines = [], recordings = [], next: nextURL, then: nextTitle }, cardAt, prefix, firstStep) => {
		if (isPlayer) nextURL = nextTitle = ""
		// The entry in the browser's history keeps the answers for a reload. One that its card lacks is from another wording.
		/** @type {string[][]} */
		const givenAnswers = cards.map((card, at) => (history.state?.answers?.[at] ?? []).filter((/** @type {string} */ text) => card.answers?.some(a => a.text === text)))
		const saveAddress = () => history.replaceState({ answers: givenAnswers }, "", addressOf(index))
		const last = cards.length - 1
		/** @param {number} at */
		const startsOver = at => Boolean(runs?.[at]) || (cards[at].step ?? 0) < (cards[at - 1].step ?? 0)
		// lastSteps has, for each card, the step that the run reaches before it goes back or ends.
		const lastSteps = cards.map(card => card.step ?? 0)
		for (let at = last - 1; at >= 0; at--) if (!startsOver(at + 1)) lastSteps[at] = lastSteps[at + 1]
		// A user's note is a marker, like a chapter. One that follows a question may answer it, so it is not quoted.
		const firstQuestion = cards.findIndex(card => card.kind === "ask")
		/** @param {Card} card @param {number} at */
		const nameMarker = (card, at) => {
			if (card.kind === "overview") return "What happened"
			const note = firstQuestion >= 0 && at > firstQuestion ? `A note at step ${card.step ?? 0}` : card.text
			return [card.title, card.kind === "note" && note].filter(Boolean).join(" · ")
		}
		// On a page of several runs, the runs are the chapters.
		const headings = cards.map((card, at) => runs ? runs[at] : nameMarker(card, at))
		const chapters = headings.flatMap((heading, at) => heading ? [at] : [])
		let index = 0, addressTimer = 0, playTimer = 0, shownAt = 0, playing = false
		let isOpening = true // the page shows the card that its address has asked for

		/** @param {number} at */
		const addressOf = at => {
			const query = new URLSearchParams(location.search), point = shortPointOf(cards[at]), number = cardsAt(cards, point).indexOf(at) + 1
			if (number > 1) query.set("card", String(number))
			else query.delete("card")
			return location.href.split(/[?#]/)[0] + (String(query) && "?" + query) + "#" + prefix + point
		}

		// flyChips moves each message so that its flight ends with the card that delivers or loses it. A message without
		// such a card flies until the run ends or goes back.
		const flyChips = () => {
			const elapsed = performance.now() - shownAt
			for (const chip of cardView.findChips()) {
				const delivery = chip.dataset.choice ?? "", loss = delivery.replace(/^deliver /, "drop ")
				/** @param {number} at */
				const endsFlight = at => cards[at].step !== cards[at - 1].step && [delivery, loss].includes(cards[at].arrival ?? "")
				let from = index, to = index + 1, past = elapsed, left = holdOf(index) - elapsed
				while (from > 0 && !startsOver(from) && (cards[from - 1].step ?? 0) >= Number(chip.dataset.sent)) past += holdOf(--from)
				while (to <= last && !startsOver(to) && !endsFlight(to)) left += holdOf(to++)
				const arrives = to <= last && !startsOver(to) && cards[to].arrival === delivery
				if (left > 0) cardView.flyChip(chip, past / (past + left), arrives, left)
			}
		}

		/** @param {number} at */
		const runOf = at => runs ? chapters.filter(start => start <= at).length : 0
		// An aside counts the events that the list omits, so it has no step of its own.
		/** @param {Line} line */
		const isMarked = line => !line.before && line.tone !== "aside"
		// listLines adds the list of what happened in the current run, if it has one. Each line leads to its card.
		const listLines = () => {
			const own = lines.filter(line => runOf(line.card) === runOf(index))
			if (own.length === 0) return
			const section = addElement("div", "", "lines"), current = own.filter(line => isMarked(line) && line.card <= index).at(-1)
			const isClip = own[0].before, firstAction = own.find(line => line.tone === "action")
			for (const before of isClip ? [true, false] : [false]) {
				const group = own.filter(line => Boolean(line.before) === before)
				const heading = before ? "Before this clip" : isClip ? "In this clip" : "What happened"
				const legend = group.some(line => line === firstAction) ? " (☛ by the author)" : ""
				if (group.length) addElement("h2", heading + legend, "", section)
				for (const line of group) {
					const row = addElement(before ? "p" : "a", "", "line " + (line.tone ?? ""), section)
					addElement("small", line.tone === "aside" ? "" : `step ${line.step}`, "", row)
					addElement("span", line.text, "", row)
					if (before) continue
					row.setAttribute("href", addressOf(line.card))
					row.setAttribute("aria-current", String(line === current))
					row.onclick = e => {
						e.preventDefault()
						goToCard(line.card)
					}
				}
			}
		}

		// findTrack returns the recording of the current card, if it has one, with the timeline that the reader may see.
		const findTrack = () => {
			const recording = recordings.find(({ first, portrait }) => first <= index && index < first + portrait.columns.length)
			if (!recording) return
			const track = landscape.matches ? recording.landscape : recording.portrait, at = index - recording.first
			const known = questionView.isOpen(cards[index], givenAnswers[index]) ? at - 1 : at
			const labels = track.labels.filter(label => !recording.hides || (label.from ?? 0) <= known)
			return { ...recording, ...track, labels, cursor: track.columns[at] }
		}
		// A symbol is too narrow for a finger, so a label also takes the columns beside it.
		const LABEL_REACH = 1.5
		/** @param {number} column */
		const seekColumn = column => {
			const track = findTrack()
			if (!track) return
			/** @param {Label} label */
			const distanceTo = label => Math.abs(column - label.x - label.width / 2) - label.width / 2
			const [label] = track.labels.filter(label => distanceTo(label) <= LABEL_REACH).sort((a, b) => distanceTo(a) - distanceTo(b))
			const reached = track.columns.filter(x => x <= column).at(-1) ?? 0
			const to = column >= track.end ? track.columns.length - 1 : track.columns.indexOf(reached)
			goToCard(Math.min(track.first + (label ? label.card ?? 0 : to), last))
		}

		const WIDE_OVERVIEW = 960 // 60rem, as in lesson.css
		const render = () => {
			const card = cardAt(index), open = questionView.isOpen(card, givenAnswers[index])
			const state = !open && card.revealed || card, isOverview = card.kind === "overview", track = findTrack()
			// A link opens at its first step, after the overview. That step then tells the overview's story.
			const opensLink = isOpening && prefix !== "" && index === 1 && cards[0].kind === "overview"
			cardView.stopFlights()
			const isNarrow = (isOverview || opensLink) && innerWidth < WIDE_OVERVIEW // the list takes half of the width
			drawPicture(isNarrow ? { ...state, landscape: undefined } : state, state.shapes, playing || isOverview || opensLink)
			if (playing && !open && !cardView.reducedMotion.matches) flyChips()
			document.body.classList.toggle("overview", isOverview || opensLink)
			document.body.classList.toggle("opens-link", opensLink)
			document.body.classList.toggle("moved", !isOpening && !isOverview && index !== track?.first)
			document.body.classList.toggle("slide", card.kind === "slide")
			showStatus([{ text: isOverview ? "at the end" : `step ${card.step ?? 0} of ${lastSteps[index]}`, tone: "step" }, ...state.status ?? []])
			box.replaceChildren()
			if (runs?.[index]) addElement("h2", runs[index])
			const caption = playing ? card.caption : undefined // while it plays, the page shows only what can be read in time
			if (card.title && caption === undefined) addElement("h2", card.title)
			const isClosing = card.kind === "closing", isNote = card.kind === "note" || playing && card.caption === undefined && !isClosing
			const style = card.kind === "ask" || isOverview ? "task" : isNote ? "note" : ""
			if (card.kind === "slide") for (const paragraph of card.says ?? []) addElement("p", paragraph)
			else addElement("p", caption ?? card.text ?? "", style)
			questionView.render(card, givenAnswers[index], null, (_, given) => {
				givenAnswers[index] = given
				saveAddress()
				shownAt = performance.now()
				render()
			})
			for (const { text, tone } of (!playing || isClosing) && state.outcomes || []) addElement("p", text, "outcome " + (tone ?? ""))
			if (state.why && !playing && !opensLink) {
				const details = addElement("details", "", "why")
				addElement("summary", "Why?", "", details)
				addElement("p", state.why, "", details)
			}
			if (opensLink) {
				addElement("p", cards[0].text ?? "", "task")
				for (const { text } of cards[0].outcomes ?? []) addElement("p", text, "outcome")
			}
			listLines()
			byId("about").textContent = track?.about ?? ""
			byId("about").hidden = byId("timeline").hidden = !track
			if (track) cardView.drawTimeline(track)
			fitOverview()
			next.textContent = isOverview ? "Start" : open && index < last ? "Skip" : index === last && nextTitle || "Next"
			next.classList.toggle("steps", index < last)
			next.disabled = index === last && !nextURL
			back.disabled = index === 0
			chapterMenu.value = String(chapters.filter(at => at <= index).at(-1) ?? 0)
			autoplay.textContent = playing ? "Pause" : "Play"
			clearTimeout(playTimer)
			if (playing && !open) playTimer = setTimeout(playOn, shownAt + holdOf(index) - performance.now())
			seek.value = String(index)
			seek.setAttribute("aria-valuetext", card.kind === "slide" ? "a slide" : `step ${card.step ?? 0}`)
			const [point] = pointOf(isOverview ? cards[index + 1] : card).split("-") // a closing card has a suffix
			terminalLink?.setAttribute("href", terminalPage + "#" + encodeURI((prefix || id + "@") + point))
			clearTimeout(addressTimer) // browsers limit the rate of history updates
			addressTimer = setTimeout(saveAddress, 100)
		}
		/** @param {number} to */
		const goToCard = (to, at = performance.now(), byAddress = false) => {
			shownAt = at
			isOpening = byAddress
			index = Math.max(0, Math.min(last, to))
			render()
			box.scrollTo(0, 0)
			if (!playing) announce([...box.children].filter(part => !part.matches("details, .lines")).map(part => part.textContent).join(" "))
		}
		/** @param {number} at */
		const holdOf = at => (cards[at].hold ?? 0) / Number(speedMenu.value)
		const MAX_LAG_MS = 1000 // a page that was in the background does not rush to catch up
		// playOn counts time from when a card was due, and skips plain steps that are overdue, so that a
		// slow device takes no longer.
		const playOn = () => {
			const now = performance.now()
			let to = index + 1, due = Math.max(shownAt + holdOf(index), now - MAX_LAG_MS)
			while (to < last && cards[to].caption !== undefined && due + holdOf(to) <= now) due += holdOf(to++)
			playing = index < last
			goToCard(to, due)
		}
		// The buttons pass over routine steps; the arrow keys and the slider do not.
		/** @param {number} by */
		const goToStop = by => {
			const lacksPicture = document.body.classList.contains("opens-link") && picture.style.display === "none"
			if (lacksPicture && by > 0) return goToCard(index) // the link's first step, now with its picture

			let to = index + by
			while (cards[to]?.routine && !runs?.[to]) to += by
			goToCard(to)
		}
		next.onclick = () => index < last ? goToStop(1) : location.assign(nextURL)
		back.onclick = () => goToStop(-1)
		seek.max = String(last)
		seek.oninput = () => goToCard(+seek.value)
		autoplay.disabled = last === 0
		autoplay.onclick = () => {
			playing = !playing
			goToCard(playing && index === last ? 0 : index)
		}
		document.body.classList.toggle("recorded", recordings.length > 0)
		speedMenu.hidden = recordings.length === 0
		speedMenu.onchange = render
		/** @param {number} by */
		const changeSpeed = by => {
			speedMenu.selectedIndex = Math.max(0, Math.min(speedMenu.length - 1, speedMenu.selectedIndex + by))
			render()
		}
		cardView.onSeek(seekColumn)
		landscape.addEventListener("change", render)
		addEventListener("resize", fitOverview)
		chapterMenu.hidden = chapters.length === 0
		chapterMenu.replaceChildren(...[...new Set([0, ...chapters])].map(at => new Option(headings[at] || "Start", String(at))))
		chapterMenu.onchange = () => goToCard(+chapterMenu.value)
		/** @type {Record<string, () => unknown>} */
		const keys = {
			Home: () => goToCard(0),
			End: () => goToCard(last),
			PageUp: () => goToStop(-1),
			PageDown: () => goToStop(1),
			"[": () => goToCard(chapters.filter(at => at < index).at(-1) ?? 0),
			"]": () => goToCard(chapters.find(at => at > index) ?? last),
			"<": () => changeSpeed(-1),
			">": () => changeSpeed(1),
			p: () => autoplay.click(),
		}
		// While the page plays, space pauses it wherever the focus is, except on an answer.
		addEventListener("keydown", e => {
			if (e.key !== " " || !playing || e.target instanceof Element && e.target.matches("#autoplay, .choice")) return
			e.preventDefault()
			e.stopImmediatePropagation()
			autoplay.click()
		})
		questionView.bindKeys(() => goToCard(index + 1), () => goToCard(index - 1), key => {
			keys[key]?.()
			return key in keys
		})
		cardView.onTap(({ choice }) => choice && choice === cardAt(Math.min(last, index + 1)).arrival ? () => goToCard(index + 1) : undefined)
		addEventListener("hashchange", () => readAddress().startsWith(prefix) ? goToCard(findCard(cards, readAddress().slice(prefix.length)), performance.now(), true) : location.reload())
		index = findCard(cards, firstStep, readCardNumber())
		render()
	}

	// readLinkText returns the script in a link, without the program; see ui/internal/storage/link. A browser cannot be
	// given a preset dictionary, so that goes in front as a stored block of the same stream.
	/** @param {string} link */
	const readLinkText = async link => {
		/** @param {string} text */
		const decode = text => Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), c => c.charCodeAt(0))
		const CHECKSUM_BYTES = 2, dictionary = decode(terminalLink?.dataset.dictionary ?? ""), n = dictionary.length
		const blocks = new Blob([Uint8Array.of(0, n, n >> 8, ~n, ~n >> 8), dictionary, decode(link.split("=")[1]).subarray(CHECKSUM_BYTES)])
		const bytes = await new Response(blocks.stream().pipeThrough(new DecompressionStream("deflate-raw"))).arrayBuffer()
		return new TextDecoder().decode(bytes.slice(n))
	}
	/** @param {string} title */
	const showTitle = title => {
		document.title = title + " · synod"
		document.querySelector("h1")?.replaceChildren(title)
	}
	// previewLink shows a link's title and summary while the program loads.
	/** @param {string} link */
	const previewLink = async link => {
		const [header] = (await readLinkText(link)).split("\n---\n")
		/** @param {string} key */
		const valueOf = key => {
			const value = header.match(new RegExp(`^${key}: (.*)$`, "m"))?.[1] ?? ""
			return value.startsWith('"') ? JSON.parse(value) : value
		}
		if (valueOf("title")) showTitle(valueOf("title"))
		if (valueOf("summary")) box.prepend(addElement("p", valueOf("summary")))
	}

	const MAX_CARDS_TOLD_AT_ONCE = 100
	const openLink = async () => {
		const [link, ...points] = readAddress().split("@"), step = points.pop() // an appended point wins
		terminalLink?.setAttribute("href", terminalPage + location.hash)
		const line = addElement("p", "Loading the simulator."), bar = addElement("progress", "")
		bar.setAttribute("aria-label", "Download")
		/** @type {HTMLButtonElement[]} */
		const tapped = [] // they are pressed again once the run is there
		for (const button of [next, autoplay]) {
			button.disabled = false
			button.onclick = () => {
				tapped.push(button)
				button.textContent = "Wait…"
			}
		}
		const preview = previewLink(link).catch(() => {}) // the program explains a damaged link
		try {
			if (!link) throw new Error("the address has no run after its #")
			const program = await startProgram((_, text, done) => {
				line.textContent = "Loading the simulator: " + text
				bar.setAttribute("value", String(done))
			})
			await preview
			/** @type {Deck} */
			const outline = parseReply(program.openRun(link))
			showTitle(outline.title ?? "")
			/** @type {Card[]} */
			const drawn = []
			/** @param {number} i */
			const drawCard = i => drawn[i] ??= parseReply(program.drawCard(i))
			const findFirstStep = () => step ?? (tapped.length ? pointOf(outline.cards[0]) : "end")

			// The story of a long run takes a while, so its picture goes first.
			if (outline.cards.length > MAX_CARDS_TOLD_AT_ONCE) {
				drawPicture(drawCard(findCard(outline.cards, findFirstStep(), readCardNumber())))
				bar.remove()
				line.textContent = "Reading the run."
				await new Promise(resolve => {
					requestAnimationFrame(() => setTimeout(resolve))
					setTimeout(resolve, 200) // a hidden tab has no frames
				})
			}

			/** @type {Deck} */
			const deck = parseReply(program.tellRun())
			const undrawn = deck.cards.filter(card => !card.wide) // those of the outline
			/** @param {Card} card */
			const complete = card => card.wide ? withShapes(card, deck.shapes) : { ...drawCard(undrawn.indexOf(card)), text: card.text }
			showDeck(deck, i => complete(deck.cards[i]), link + "@", findFirstStep())
			for (const button of tapped) if (button === next || autoplay.textContent === "Play") button.click()
		} catch (e) {
			next.disabled = autoplay.disabled = true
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
