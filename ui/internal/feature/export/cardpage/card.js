"use strict"
// cardView draws what all pages with a picture share: the picture, and text and buttons beside it.
/**
 * @typedef {{ text: string, tone?: string }} Remark
 * @typedef {{ wide: number, high: number, shapes?: string[], picture?: number[] }} Drawing
 * @typedef {Drawing & { landscape?: Drawing, description?: string, step?: number, arrival?: string }} Illustration
 * @typedef {Remark & { x: number, width: number, card?: number, from?: number }} Label
 * @typedef {{ width: number, cursor: number, end: number, hold?: number, labels: Label[] }} Timeline
 * @typedef {{ x: number, y: number }} Point
 */
const cardView = (() => {
	/** @param {string} id */
	const byId = id => /** @type {HTMLElement} */ (document.getElementById(id))
	const box = byId("card"), picture = byId("picture")
	const landscape = matchMedia("(min-width: 60rem), (min-width: 40rem) and (max-height: 30rem)") // as in lesson.css
	const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)")

	/** @param {string} tag @param {string} text @param {string} [className] @param {Element} [parent] */
	const addElement = (tag, text, className = "", parent = box) => {
		const element = document.createElement(tag)
		element.textContent = text.replace(/\[(\w+'*:)?\d[\w:' ]*\]/g, vector => vector.replaceAll(" ", "\u00a0")) // a vector stays on one line
		element.className = className
		parent.append(element)
		return element
	}
	/** @param {string} text */
	const announce = text => void (byId("said").textContent = text)
	/** @param {Remark[]} items */
	const showStatus = items => {
		byId("status").replaceChildren()
		for (const { text, tone } of items) addElement("span", text, tone, byId("status"))
	}

	// rebuild fills an element again only if its content has changed, which keeps focus and taps.
	/** @param {HTMLElement} element @param {unknown} content @param {() => void} fill */
	const rebuild = (element, content, fill) => {
		if (element.dataset.content === JSON.stringify(content)) return
		element.dataset.content = JSON.stringify(content)
		element.replaceChildren()
		fill()
	}

	// drawTimeline draws the run as a track with a word or a symbol at each key moment; see lesson.css.
	/** @param {Timeline} timeline */
	const drawTimeline = ({ width, cursor, end, hold = 0, labels }) => {
		const track = byId("timeline")
		for (const [name, value] of Object.entries({ width, cursor, end, hold })) track.style.setProperty("--" + name, String(value))
		const current = labels.findIndex(label => label.x <= cursor && cursor < label.x + label.width)
		rebuild(track, [labels, current], () => {
			labels.forEach((label, i) => {
				const element = addElement("span", label.text, i === current ? "current" : label.tone, track)
				element.style.setProperty("--x", String(label.x))
				element.style.setProperty("--cells", String(label.width))
			})
			track.setAttribute("aria-label", "Timeline: " + labels.map(label => label.text).join(", "))
		})
	}
	// onSeek reports the column, with its fraction, at which the timeline is pressed, and each to which it is then dragged.
	/** @param {(column: number) => void} seek */
	const onSeek = seek => {
		const track = byId("timeline")
		track.onpointerdown = track.onpointermove = e => {
			if (e.buttons !== 1) return
			const { left, width } = track.getBoundingClientRect()
			track.setPointerCapture(e.pointerId)
			seek((e.clientX - left) / width * Number(track.style.getPropertyValue("--width")))
		}
	}

	// readData returns the page's data; see Pack in assets.go.
	const readData = async () => {
		if (!globalThis.DecompressionStream) addElement("p", "This page needs a browser from 2023 or later.")
		const bytes = Uint8Array.from(atob(byId("data").textContent ?? ""), c => c.charCodeAt(0))
		return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).json()
	}
	// withShapes looks up the shapes of a picture in the page's table.
	/** @template {Illustration} T @param {T} card @param {string[]} table @returns {T} */
	const withShapes = (card, table) => ({
		...card, shapes: card.shapes ?? card.picture?.map(n => table[n]), landscape: card.landscape && withShapes(card.landscape, table),
	})

	// The network view marks each message chip with its route; see ui/internal/picture/network/svg.
	const findChips = () => /** @type {SVGGElement[]} */ ([...picture.querySelectorAll("[data-path]")])
	// pointOn returns the point at a fraction of a chip's route.
	/** @param {SVGGElement} chip @param {number} fraction @returns {Point} */
	const pointOn = (chip, fraction) => {
		const points = (chip.dataset.path ?? "").slice(1).split("L").map(pair => pair.split(" ").map(Number))
		const lengths = points.slice(1).map(([x, y], i) => Math.hypot(x - points[i][0], y - points[i][1]))
		let left = fraction * lengths.reduce((sum, length) => sum + length, 0), i = 0
		while (i < lengths.length - 1 && left > lengths[i]) left -= lengths[i++]
		const [x, y] = points[i], [toX, toY] = points[i + 1] ?? points[i], share = lengths[i] ? left / lengths[i] : 0
		return { x: x + share * (toX - x), y: y + share * (toY - y) }
	}
	// moveChip animates a chip between two fractions of its route. anchor is the point that
	// corresponds to where the chip is drawn.
	/** @param {SVGGElement} chip @param {number} from @param {number} to @param {Point} anchor @param {KeyframeAnimationOptions} options */
	const moveChip = (chip, from, to, anchor, options) => {
		const count = 1 + Math.ceil(12 * Math.abs(to - from) + 0.01)
		return chip.animate(Array.from({ length: count }, (_, i) => {
			const { x, y } = pointOn(chip, from + (to - from) * i / (count - 1))
			return { transform: `translate(${x - anchor.x}px, ${y - anchor.y}px)` }
		}), options)
	}

	// flyChip moves a chip at an even pace, from a share of its flight to the end of it, and traces its wire. A message that
	// will not arrive flies only to where it is drawn, because that is where a later picture shows it, or its loss.
	/** @param {SVGGElement} chip @param {number} share @param {boolean} arrives @param {number} duration */
	const flyChip = (chip, share, arrives, duration) => {
		const rest = Number(chip.dataset.progress), anchor = pointOn(chip, rest), end = arrives ? 1 : rest
		/** @type {KeyframeAnimationOptions} */
		const options = { duration, fill: "forwards" }
		moveChip(chip, share * end, end, anchor, options)

		const wires = /** @type {SVGPathElement[]} */ ([...picture.querySelectorAll("[data-wire]")])
		const wire = wires.find(wire => wire.dataset.wire === `${chip.dataset.from}>${chip.dataset.to}` && wire.getAnimations().length === 0)
		if (!wire) return
		const whole = wire.getTotalLength(), length = arrives ? whole : lengthUpTo(wire, anchor)
		wire.animate([share * length, length].map(drawn => ({ stroke: "currentColor", strokeDasharray: `${drawn}px ${whole}px` })), options)
	}
	// lengthUpTo returns about how far along a path its nearest point to a target is.
	/** @param {SVGPathElement} path @param {Point} target */
	const lengthUpTo = (path, target) => {
		const SAMPLES = 20, lengths = Array.from({ length: SAMPLES + 1 }, (_, i) => i * path.getTotalLength() / SAMPLES)
		const distances = lengths.map(length => path.getPointAtLength(length)).map(({ x, y }) => Math.hypot(x - target.x, y - target.y))
		return lengths[distances.indexOf(Math.min(...distances))]
	}
	const stopFlights = () => picture.querySelectorAll("[data-path], [data-wire]").forEach(part => part.getAnimations().forEach(flight => flight.cancel()))

	/** @param {Drawing} drawing @param {string} markup @param {string} [description] */
	const paint = (drawing, markup, description) => {
		picture.setAttribute("viewBox", `0 0 ${drawing.wide} ${drawing.high}`)
		if (description) picture.setAttribute("aria-label", description)
		picture.innerHTML = markup
	}

	const ARRIVAL_MS = 350, DEPARTURE_MS = 550
	/** @type {Illustration | undefined} */
	let shown
	let shownMarkup = ""
	// drawPicture shows a card's picture in the layout that suits the screen. After a single step,
	// the delivered message first travels to its receiver, and then the new ones leave their sender.
	// With isInstant, nothing moves.
	/** @param {Illustration} card @param {string[]} [shapes] */
	const drawPicture = (card, shapes = card.shapes ?? [], isInstant = false) => {
		const before = shown, current = shown = { ...card, shapes }
		const drawing = landscape.matches && card.landscape || current, markup = (drawing.shapes ?? []).join("")
		if (markup === shownMarkup) return
		shownMarkup = markup
		if (!card.landscape) { // a grid or a diagram, whose new shapes fade in
			const old = new Set(before?.shapes ?? shapes)
			return paint(drawing, shapes.map(shape => old.has(shape) ? shape : `<g class="new">${shape}</g>`).join(""), card.description)
		}
		const stepped = before && (card.step ?? 0) === (before.step ?? 0) + 1 && !isInstant && !reducedMotion.matches
		const depart = () => {
			if (markup !== shownMarkup) return // a later picture has taken over
			paint(drawing, markup, card.description)
			for (const chip of stepped ? findChips().filter(chip => Number(chip.dataset.sent) === card.step) : []) {
				const rest = Number(chip.dataset.progress)
				moveChip(chip, 0, rest, pointOn(chip, rest), { duration: DEPARTURE_MS, easing: "ease-out" })
			}
		}
		const arriving = stepped && findChips().find(chip => chip.dataset.choice === card.arrival)
		if (!arriving) return depart()
		const rest = Number(arriving.dataset.progress)
		arriving.animate({ opacity: [1, 1, 0] }, { duration: ARRIVAL_MS, fill: "forwards" })
		moveChip(arriving, rest, 1, pointOn(arriving, rest), { duration: ARRIVAL_MS, easing: "ease-in", fill: "forwards" })
		setTimeout(depart, ARRIVAL_MS)
	}
	landscape.addEventListener("change", () => shown && drawPicture(shown))

	// onTap makes parts of the picture tappable. actionFor returns what a tap on a part does, if
	// anything. Each part reacts within a square of at least TARGET pixels; where those overlap,
	// the nearest wins. A moving part is picked when the finger comes down.
	const TARGET = 44
	/** @param {(part: DOMStringMap) => (() => void) | undefined} actionFor */
	const onTap = actionFor => {
		/** @param {MouseEvent} e */
		const findAction = e => {
			let best, least = Infinity
			for (const part of /** @type {NodeListOf<SVGElement>} */ (picture.querySelectorAll("[data-host], [data-choice], [data-n]"))) {
				const { x, y, width, height } = part.getBoundingClientRect(), action = actionFor(part.dataset)
				const dx = Math.abs(e.clientX - x - width / 2), dy = Math.abs(e.clientY - y - height / 2)
				if (!action || 2 * dx > Math.max(width, TARGET) || 2 * dy > Math.max(height, TARGET)) continue
				const distance = Math.hypot(Math.max(0, dx - width / 2), Math.max(0, dy - height / 2))
				if (distance <= least) [best, least] = [action, distance] // a later part is on top
			}
			return best
		}
		/** @type {(() => void) | undefined} */
		let pressed
		picture.addEventListener("pointerdown", e => pressed = findAction(e))
		picture.addEventListener("pointermove", e => picture.classList.toggle("tappable", Boolean(findAction(e))))
		picture.addEventListener("click", () => pressed?.())
	}

	// A double click acts once: its second click would hit whatever the first has put there. A button of the class "steps"
	// only turns to the next card, so it takes quick taps, and the clicks of a longer series. One with an action stays as it
	// is, and takes every click.
	addEventListener("click", e => {
		const { detail, pointerType, target } = /** @type {PointerEvent} */ (e)
		const isSeries = target instanceof Element && target.matches(".steps") && (detail > 2 || pointerType === "touch" || target.matches("[data-action]"))
		if (detail < 2 || isSeries) return
		e.preventDefault()
		e.stopPropagation()
	}, { capture: true })

	return {
		byId, box, picture, landscape, reducedMotion, addElement, announce, showStatus, rebuild, drawTimeline, onSeek, readData, withShapes,
		findChips, moveChip, flyChip, stopFlights, paint, drawPicture, onTap,
	}
})()
