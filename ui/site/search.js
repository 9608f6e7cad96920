"use strict"
// The search of the lists and of the manual. The index is loaded when the field is first used. While
// there are results, the style sheet hides the page's own content.
/** @typedef {[kind: string, address: string, title: string, summary: string]} SearchEntry */
{
	const script = /** @type {HTMLScriptElement} */ (document.currentScript)
	const field = /** @type {HTMLInputElement} */ (document.getElementById("search")), results = /** @type {HTMLElement} */ (document.getElementById("results"))
	const status = /** @type {HTMLElement} */ (document.getElementById("found"))
	const HEADINGS = new Map([["scenario", "Scenarios"], ["lesson", "Lessons"], ["manual", "Manual"]])
	const kinds = [...new Set([field.dataset.first ?? "scenario", ...HEADINGS.keys()])]

	/** @type {Promise<{ entries: SearchEntry[], find: (query: string) => number[] }> | undefined} */
	let index
	const loadIndex = () => index ??= new Promise((resolve, reject) => {
		const element = document.createElement("script")
		element.src = new URL("search-index.js", script.src).href
		element.onload = () => {
			const { entries, table } = /** @type {any} */ (globalThis).searchIndex
			resolve({ entries, find: createFinder(table) })
		}
		element.onerror = error => {
			index = undefined // the next key tries again
			reject(error)
		}
		document.head.append(element)
	})

	/** @param {Element} parent @param {string} tag @param {string} [text] */
	const add = (parent, tag, text = "") => parent.appendChild(Object.assign(document.createElement(tag), { textContent: text }))
	/** @param {string} kind @param {SearchEntry[]} entries */
	const addSection = (kind, entries) => {
		const section = add(results, "section")
		section.id = "found-" + kind
		add(section, "h2", HEADINGS.get(kind))
		const list = add(section, "ul")
		list.className = "list"
		for (const [, address, title, summary] of entries) {
			const link = add(add(list, "li"), "a")
			link.setAttribute("href", new URL("../" + address, script.src).href)
			add(link, "b", title)
			add(link, "small", summary)
		}
		const jump = add(status, "button", `${HEADINGS.get(kind)}: ${entries.length}`)
		jump.onclick = () => section.scrollIntoView()
	}
	/** @param {string} text */
	const clear = text => {
		results.replaceChildren()
		status.replaceChildren(text)
	}
	const readQuery = () => field.value.replace(/\blesson\s*0*(\d+)/i, "L$1")
	/** @param {string} text */
	const normalize = text => text.toLowerCase().match(/[\p{L}\p{Nd}]+/gu)?.join(" ").replace(/^(an?|the) /, "")
	// hasTitle reports whether the query is the title of an entry, apart from an article. That of a lesson follows its
	// number, and either part will do.
	/** @param {SearchEntry} entry */
	const hasTitle = ([, , title]) => [title, ...title.split(" · ")].map(normalize).includes(normalize(readQuery()))
	const search = async () => {
		if (!field.value.trim()) return clear("")
		if (!results.hasChildNodes()) clear("Searching…")
		const loaded = await loadIndex().catch(() => clear("The search could not be loaded."))
		if (!loaded || !field.value.trim()) return

		const found = loaded.find(readQuery()).map(n => loaded.entries[n]).sort((a, b) => Number(hasTitle(b)) - Number(hasTitle(a)))
		const exactKinds = kinds.filter(kind => found.some(entry => entry[0] === kind && hasTitle(entry)))
		clear(found.length ? "" : "Nothing matches. Try fewer words.")
		for (const kind of new Set([...exactKinds, ...kinds])) {
			const entries = found.filter(entry => entry[0] === kind)
			if (entries.length) addSection(kind, entries)
		}
	}

	field.addEventListener("focus", () => loadIndex().catch(() => {}))
	field.addEventListener("input", () => {
		search()
		try {
			history.replaceState(null, "", location.pathname + (field.value && "?" + new URLSearchParams({ q: field.value })) + location.hash)
		} catch {} // browsers limit the rate of history updates
	})
	field.addEventListener("keydown", async e => {
		if (e.isComposing || e.key !== "Enter" && e.key !== "ArrowDown") return
		e.preventDefault()
		await search()
		results.querySelector("a")?.[e.key === "Enter" ? "click" : "focus"]()
	})
	results.addEventListener("keydown", e => {
		const by = { ArrowDown: 1, ArrowUp: -1 }[e.key], order = [field, ...results.querySelectorAll("a")]
		if (!by) return
		e.preventDefault()
		order[order.findIndex(element => element === e.target) + by]?.focus()
	})
	field.value ||= new URLSearchParams(location.search).get("q") ?? ""
	search()
}
