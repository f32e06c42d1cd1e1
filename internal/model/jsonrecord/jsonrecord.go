// Package jsonrecord helps to store JSON records that nodes of several versions change. In a rolling upgrade, a
// node must keep the fields that it does not know.
package jsonrecord

import (
	"bytes"
	"encoding/json"
	"maps"
	"reflect"
	"strings"
)

// Fields are the members of a stored record, as they were read.
type Fields map[string]json.RawMessage

// Unmarshal decodes a stored value into record, and returns all members of the value for [Marshal].
func Unmarshal(value []byte, record any) (Fields, error) {
	if err := json.Unmarshal(value, record); err != nil {
		return nil, err
	}
	var stored Fields
	err := json.Unmarshal(value, &stored)
	return stored, err
}

// Marshal encodes a struct, and adds the stored members that its type does not have.
func Marshal[T any](record T, stored Fields) ([]byte, error) {
	known, err := json.Marshal(record)
	if err != nil || len(stored) == 0 {
		return known, err
	}
	all := maps.Clone(stored)
	for _, field := range reflect.VisibleFields(reflect.TypeFor[T]()) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		delete(all, name)
	}
	var fields Fields
	if err := json.Unmarshal(known, &fields); err != nil {
		return nil, err
	}
	maps.Copy(all, fields)
	return json.Marshal(all)
}

// Equal reports whether two values have the same encoding.
func Equal(a, b any) bool {
	x, errX := json.Marshal(a)
	y, errY := json.Marshal(b)
	return errX == nil && errY == nil && bytes.Equal(x, y)
}
