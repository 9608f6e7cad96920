package cli

import (
	"fmt"
	"slices"

	"synod/engine/script"
	"synod/presets"
)

// headerSchema returns a JSON Schema of a script's header, for editors that validate YAML. It
// accepts what the parser accepts, and omits protocol-specific checks.
func headerSchema() any {
	text := jsonObject{"type": []string{"string", "number", "boolean"}, "pattern": `\S`}
	several := func(least, most int) jsonObject {
		list := jsonObject{"type": "array", "items": text}
		if most > 0 {
			list["minItems"], list["maxItems"] = least, most
		}
		return list
	}
	list := jsonObject{"anyOf": []jsonObject{text, several(0, 0)}}
	inParts := func(key string) jsonObject {
		parts := jsonObject{}
		for _, part := range script.ItemParts(key) {
			parts[part] = text
		}
		return jsonObject{"type": "object", "properties": parts, "required": script.ItemParts(key), "additionalProperties": false}
	}
	menu := faultModelSchema(list)
	special := map[string]any{
		"synod":    enumSchema(script.LanguageVersion),
		"protocol": jsonObject{"enum": presets.Protocols().Names()},
		"params":   jsonObject{"type": "object", "additionalProperties": list},
		"network":  jsonObject{"enum": script.Networks()},
		"menu":     menu, "check": menu,
		"off": list, "never": list, "properties": list, "start": list, "solution": list, "sources": list,
		"hints": jsonObject{"anyOf": []jsonObject{several(script.Hints, script.Hints),
			{"type": "array", "items": inParts("hints"), "minItems": 1}}},
		"needs": oneOrMany(inParts("needs")), "lost": oneOrMany(inParts("lost")),
		"names": jsonObject{"type": "object", "additionalProperties": text},
		"speed": jsonObject{"type": "number", "minimum": 0.1, "maximum": 100}, "pauses": enumSchema(true, false),
		"begin": integerSchema(0, 0), "end": integerSchema(0, 0), "figure": jsonObject{"type": []string{"integer", "string"}},
		"guided": enumSchema(true, false), "moves": enumSchema(true, false), "encoding": integerSchema(1, 0), "par": integerSchema(1, 0),
	}
	properties := jsonObject{}
	for _, key := range script.HeadKeys() {
		properties[key] = special[key]
		if special[key] == nil {
			properties[key] = text
		}
	}
	for _, key := range script.MetadataKeys() {
		properties[key] = list
	}
	return jsonObject{
		"$schema": "https://json-schema.org/draft/2020-12/schema", "title": "The header of a .synod file",
		"type": "object", "properties": properties, "required": []string{"synod", "protocol"}, "additionalProperties": false,
	}
}

// oneOrMany returns a schema for an item or an array of items.
func oneOrMany(item jsonObject) jsonObject {
	return jsonObject{"anyOf": []jsonObject{item, {"type": "array", "items": item}}}
}

// enumSchema returns a schema for the given values, quoted or not.
func enumSchema(values ...any) jsonObject {
	for _, v := range slices.Clone(values) {
		values = append(values, fmt.Sprint(v))
	}
	return jsonObject{"enum": values}
}

// integerSchema returns a schema for an integer from lo to hi, quoted or not. A hi of 0 means no
// limit.
func integerSchema(lo, hi int) jsonObject {
	n := jsonObject{"type": "integer", "minimum": lo}
	if hi > 0 {
		n["maximum"] = hi
	}
	digits := `^\+?[0-9]+$`
	if lo > 0 {
		digits = `^\+?0*[1-9][0-9]*$`
	}
	return jsonObject{"anyOf": []jsonObject{n, {"type": "string", "pattern": digits}}}
}

func faultModelSchema(list jsonObject) jsonObject {
	const most = 1<<16 - 1
	bound := jsonObject{"anyOf": []jsonObject{integerSchema(0, most), {"const": "any"}}}
	properties := jsonObject{}
	for _, key := range script.MenuKeys() {
		properties[key] = bound
	}
	for _, key := range script.MenuSwitches() {
		properties[key] = enumSchema(true, false)
	}
	properties["leap"] = integerSchema(1, most)
	properties["losses"], properties["calls"] = list, list
	properties["limits"] = jsonObject{"type": "object", "additionalProperties": integerSchema(0, most)}
	return jsonObject{"type": "object", "properties": properties, "additionalProperties": false}
}
