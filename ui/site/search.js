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
	const search = async () => {
		if (!field.value.trim()) return clear("")
		if (!results.hasChildNodes()) clear("Searching…")
		const loaded = await loadIndex().catch(() => clear("The search could not be loaded."))
		if (!loaded || !field.value.trim()) return
		const found = loaded.find(field.value).map(n => loaded.entries[n])
		clear(found.length ? "" : "Nothing matches. Try fewer words.")
		for (const kind of kinds) {
			const entries = found.filter(entry => entry[0] === kind)
			if (entries.length) addSection(kind, entries)
		}
	}
	field.addEventListener("focus", () => loadIndex().catch(() => {}))
	field.addEventListener("input", search)
	addEventListener("pageshow", () => setTimeout(search)) // the browser restores the query on going back
	results.addEventListener("click", event => { // a result on this page must become visible
		if (/** @type {Element} */ (event.target).closest("a")?.pathname !== location.pathname) return
		field.value = ""
		clear("")
	})
}
