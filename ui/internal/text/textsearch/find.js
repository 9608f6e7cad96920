"use strict"
// createFinder returns Find of index.go for the documents in a table from Export. The result of a
// query is the indexes of the matching documents, in the same order.
/**
 * @typedef {object} SearchTable
 * @property {string[]} stopWords
 * @property {number} minPrefix
 * @property {Record<string, string>} stems of every known word
 * @property {Record<string, string[]>} synonyms by stem
 * @property {Record<string, number[]>} places of each word: three times a document, plus a scope
 * @property {[document: number, position: number, keywords: string[], tokens: string[]][] | null} phrases
 */
/** @param {SearchTable} table */
const createFinder = table => {
	const SCOPES = 3, IN_TEXT = 2, UNRANKED = 1 << 20
	const stems = new Map(Object.entries(table.stems)), synonyms = new Map(Object.entries(table.synonyms))
	const places = Object.entries(table.places)

	// A form that no document has gets the stem of a known word with another ending.
	/** @param {string} word */
	const stem = word => {
		const base = word.replace(/(?<=...)(ing|ed|es|s|ly)$/, "")
		const forms = [word, base, base + "e", base + "s", base + "es", base + "ed", base + "ing", base.replace(/(.)\1$/, "$1"), base.replace(/i$/, "y")]
		return stems.get(forms.find(form => stems.has(form)) ?? "") ?? word
	}
	// matcherFor returns the test of whether a token has the word's stem or starts with the word.
	/** @param {string} word */
	const matcherFor = word => {
		const root = stem(word)
		return (/** @type {string} */ token) => token[0] === word[0] && (word.length >= table.minPrefix && token.startsWith(word) || stem(token) === root)
	}
	// locate returns the narrowest scope in which each document has a keyword or a synonym of it.
	/** @param {string} keyword */
	const locate = keyword => {
		/** @type {Map<number, number>} */
		const scopes = new Map()
		const matchers = [keyword, ...synonyms.get(stem(keyword)) ?? []].map(matcherFor)
		for (const [, found] of places.filter(([token]) => matchers.some(matches => matches(token)))) {
			for (const place of found) {
				const document = Math.floor(place / SCOPES)
				scopes.set(document, Math.min(place % SCOPES, scopes.get(document) ?? SCOPES))
			}
		}
		return scopes
	}
	// matchPhrases returns each document's best phrase: its rank, and the keywords that it leaves.
	/** @param {string[]} keywords */
	const matchPhrases = keywords => {
		/** @type {Map<number, { rank: number, left: string[] }>} */
		const best = new Map()
		for (const [document, position, wanted, tokens] of table.phrases ?? []) {
			if (!wanted.every(word => keywords.some(matcherFor(word)))) continue
			const left = keywords.filter(word => !tokens.some(matcherFor(word))), rank = (left.length << 10) + position
			if (rank < (best.get(document)?.rank ?? UNRANKED)) best.set(document, { rank, left })
		}
		return best
	}

	return (/** @type {string} */ query) => {
		const typed = [...new Set(query.toLowerCase().match(/[\p{L}\p{Nd}]+/gu))], telling = typed.filter(word => !table.stopWords.includes(word))
		const keywords = telling.length ? telling : typed
		const located = new Map(keywords.map(word => [word, locate(word)])), best = matchPhrases(keywords)
		return [...new Set([...best.keys(), ...located.get(keywords[0])?.keys() ?? []])].flatMap(document => {
			const { rank, left } = best.get(document) ?? { rank: UNRANKED, left: keywords }
			const scope = Math.max(0, ...left.map(word => located.get(word)?.get(document) ?? SCOPES))
			return scope < SCOPES ? [{ document, rank: rank === UNRANKED && scope === IN_TEXT ? rank + 1 : rank }] : []
		}).sort((a, b) => a.rank - b.rank || a.document - b.document).map(match => match.document)
	}
}
