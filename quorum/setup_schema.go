package quorum

import "synod/engine"

// schema declares the fields and keys that expressions can refer to.
func schema() engine.Schema {
	return engine.Schema{
		Fields: map[string]engine.FieldForms{
			"client": {
				"waits": engine.AnyText, "told": engine.AnyText, "context": engine.AnyText, "counts": engine.AnyText,
			},
			"replica": {
				"{key}": engine.AnyText, "{key} {text}": engine.AnyText, "{op}": engine.AnyText, "store": "-",
				"issued": engine.Number, "down": engine.AnyText, "ring": engine.AnyText, "moving": engine.AnyText,
				"writes-as": engine.AnyText,
			},
		},
		FactKeys: map[string]engine.Form{
			"put": "{key}", "took": "{key}", "acked": "{key}", "read": "{key}", "repaired": "{key}",
			"hinted": "{key}", "handed": "{key}", "gone": "{key}", "siblings": "{key}", "warned": "{key}",
			"differs": "{key}", "ring": engine.Number,
		},
	}
}
