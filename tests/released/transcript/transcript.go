// Package transcript compares what two versions of grantd have answered and sent. Its result leaves out additions,
// which are the fields of answers and the types of events that the earlier version's OpenAPI document does not have.
package transcript

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// Step has all that was observed in one step of a script, by name. The values are decoded JSON.
type Step map[string]any

// Add stores an observation. A name that the step has already gets a number.
func (s Step) Add(name string, value any) {
	numbered := name
	for n := 2; s[numbered] != nil; n++ {
		numbered = fmt.Sprintf("%s #%d", name, n)
	}
	s[numbered] = value
}

// Names that begin with these words have rules of their own.
const (
	// Provider is a request to a provider. A further parameter is no addition there, because the provider acts on it.
	Provider = "provider "
	// Event is followed by the event's type.
	Event = "event "
)

// Document is what the earlier version has promised.
type Document struct {
	text string
	// objects are the properties of each schema.
	objects []map[string]any
	// isMap has the names of the fields whose keys are data, such as counts by outcome. A further key is no addition.
	isMap map[string]bool
}

// ReadDocument reads an OpenAPI document.
func ReadDocument(text []byte) (*Document, error) {
	var root any
	if err := json.Unmarshal(text, &root); err != nil {
		return nil, err
	}
	d := &Document{text: string(text), isMap: map[string]bool{}}
	d.collect(root)
	if len(d.objects) == 0 {
		return nil, errors.New("the OpenAPI document has no schemas")
	}
	return d, nil
}

func (d *Document) collect(value any) {
	switch value := value.(type) {
	case []any:
		for _, element := range value {
			d.collect(element)
		}
	case map[string]any:
		if properties, ok := value["properties"].(map[string]any); ok {
			d.objects = append(d.objects, properties)
			d.collectMaps(properties)
		}
		d.collect(slices.Collect(maps.Values(value)))
	}
}

func (d *Document) collectMaps(properties map[string]any) {
	for name, property := range properties {
		schema, _ := property.(map[string]any)
		if _, hasValues := schema["additionalProperties"].(map[string]any); hasValues && schema["properties"] == nil {
			d.isMap[name] = true
		}
	}
}

// knowsField reports whether a schema has a field together with all fields of an object.
func (d *Document) knowsField(object map[string]any, field string) bool {
	fields := append(slices.Collect(maps.Keys(object)), field)
	return slices.ContainsFunc(d.objects, func(properties map[string]any) bool {
		return !slices.ContainsFunc(fields, func(name string) bool { return properties[name] == nil })
	})
}

func (d *Document) isNewEvent(name string) bool {
	rest, isEvent := strings.CutPrefix(name, Event)
	eventType, _, _ := strings.Cut(rest, " ")
	return isEvent && !strings.Contains(d.text, `"`+eventType+`"`)
}

// Differences returns a line "NAME FIELD…: EARLIER => LATER" for each difference that is no addition.
func (d *Document) Differences(earlier, later Step) (lines []string) {
	for _, name := range keysOf(earlier, later) {
		if earlier[name] != nil || !d.isNewEvent(name) {
			lines = append(lines, d.compare(name, lookUp(earlier, name), lookUp(later, name))...)
		}
	}
	return lines
}

func (d *Document) compare(path string, earlier, later any) (lines []string) {
	if reflect.DeepEqual(earlier, later) {
		return nil
	}
	isMap := d.isMap[path[strings.LastIndex(path, " ")+1:]]
	if isMap {
		earlier, later = emptyIfAbsent(earlier, later), emptyIfAbsent(later, earlier)
	}
	was, is, haveSameShape := partsOf(earlier, later)
	if !haveSameShape {
		earlier, later = withoutCommonEnds(earlier, later)
		return []string{fmt.Sprintf("%s: %s => %s", path, format(earlier), format(later))}
	}
	mayGrow := !strings.HasPrefix(path, Provider) && !isMap
	for _, field := range keysOf(was, is) {
		_, existed := was[field]
		isAddition := !existed && mayGrow && !d.knowsField(was, field)
		if !isAddition {
			lines = append(lines, d.compare(path+" "+field, lookUp(was, field), lookUp(is, field))...)
		}
	}
	return lines
}

// emptyIfAbsent replaces a missing map with an empty one, so that each key of the other gets its own line.
func emptyIfAbsent(value, other any) any {
	if entries, _ := other.(map[string]any); value == (absent{}) && len(entries) > 0 {
		return map[string]any{}
	}
	return value
}

// partsOf returns the fields of two objects, or the elements of two lists of one length by their index.
func partsOf(earlier, later any) (was, is map[string]any, ok bool) {
	switch earlier := earlier.(type) {
	case map[string]any:
		is, ok = later.(map[string]any)
		return earlier, is, ok
	case []any:
		list, isList := later.([]any)
		return byIndex(earlier), byIndex(list), isList && len(list) == len(earlier)
	}
	return nil, nil, false
}

// withoutCommonEnds removes the equal elements at both ends of two lists, so that a line shows only what differs.
func withoutCommonEnds(earlier, later any) (any, any) {
	was, wasList := earlier.([]any)
	is, isList := later.([]any)
	if !wasList || !isList {
		return earlier, later
	}
	for min(len(was), len(is)) > 0 && reflect.DeepEqual(was[0], is[0]) {
		was, is = was[1:], is[1:]
	}
	for min(len(was), len(is)) > 0 && reflect.DeepEqual(was[len(was)-1], is[len(is)-1]) {
		was, is = was[:len(was)-1], is[:len(is)-1]
	}
	return was, is
}

func byIndex(list []any) map[string]any {
	elements := map[string]any{}
	for i, element := range list {
		elements[strconv.Itoa(i)] = element
	}
	return elements
}

func keysOf(a, b map[string]any) []string {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(keys)
	return slices.Compact(keys)
}

// absent stands for a missing value, which differs from null.
type absent struct{}

func lookUp(object map[string]any, key string) any {
	if value, ok := object[key]; ok {
		return value
	}
	return absent{}
}

func format(value any) string {
	if value == (absent{}) {
		return "absent"
	}
	text, _ := json.Marshal(value) // The value was decoded from JSON.
	return string(text)
}
