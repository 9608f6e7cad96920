package engine

// AppendString appends s with a length prefix, so that adjacent values cannot run together.
func AppendString(b []byte, s string) []byte {
	return append(AppendInt(b, int64(len(s))), s...)
}

// AppendInt appends n as a self-delimiting zigzag varint.
func AppendInt(b []byte, n int64) []byte {
	u := uint64(n)<<1 ^ uint64(n>>63)
	for u >= 0x80 {
		b = append(b, byte(u)|0x80)
		u >>= 7
	}
	return append(b, byte(u))
}

// AppendBool appends v as one byte.
func AppendBool(b []byte, v bool) []byte {
	if v {
		return append(b, 1)
	}
	return append(b, 0)
}
