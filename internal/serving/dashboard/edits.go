package dashboard

import (
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// editForm is a form that shows stored values and replaces them. Its template "basis" sends back which values the
// person has seen, so that [visit.acceptEdit] notices a change by somebody else.
type editForm struct {
	url.Values        // what the fields show
	Basis      string // a hash of each stored value, in the form of a query
}

const (
	basisField = "basis"
	// versionField stands for what a form replaces but cannot show, such as a secret.
	versionField = "version"
)

// editForm returns a form with the stored values, or with the person's input if this request has sent it and it was
// not saved. name tells the forms of a page apart. stored has a key for each field, even for an empty one.
func (v *visit) editForm(name string, stored url.Values) editForm {
	if v.unsaved == name {
		return editForm{v.r.PostForm, v.r.PostForm.Get(basisField)}
	}
	return editForm{stored, basisOf(stored)}
}

// acceptEdit reports whether the stored values are still those that the person has seen. If they are not, it merges
// the changes into the request's form, and the caller shows that form again. It does not save the merged form, because
// two changes that are each right can be wrong together, such as one person's client id and another's secret.
func (v *visit) acceptEdit(name string, stored url.Values) bool {
	form, seen := v.r.PostForm, v.seenBasis()
	if form.Has(versionField) {
		seen.Set(versionField, hashOfField(form[versionField]))
	}
	v.unsaved = name
	form.Set(basisField, basisOf(stored))
	if isCurrent(seen, stored) {
		return true
	}
	v.code, v.faults = http.StatusConflict, mergeEdit(form, seen, stored)
	v.wrong = "Nothing was saved, because somebody else or another tab has saved a change since you opened this form. " +
		"The form now has that change and your input. Check it, and send it again."
	return false
}

// seenBasis returns the basis in the request's form.
func (v *visit) seenBasis() url.Values {
	seen, _ := url.ParseQuery(v.r.PostForm.Get(basisField)) // The dashboard has written it.
	return seen
}

func isCurrent(seen, stored url.Values) bool {
	for field := range seen {
		if seen.Get(field) != hashOfField(stored[field]) {
			return false
		}
	}
	return true
}

// changedInput returns the fields that the person has changed in an [editForm]. They include no secret, because a
// basis has only the fields that show a stored value.
func (v *visit) changedInput() map[string]string {
	input, seen := map[string]string{}, v.seenBasis()
	for field := range seen {
		if typed := v.r.PostForm[field]; len(typed) > 0 && seen.Get(field) != hashOfField(typed) {
			input[codeLabel(field)] = strings.Join(typed, "\n")
		}
	}
	return input
}

// mergeEdit puts the stored values into the fields that the person has not changed. It returns a note for each
// field that somebody else has changed.
func mergeEdit(form, seen, stored url.Values) (notes map[string]string) {
	notes = map[string]string{}
	for field, values := range stored {
		before, now, typed := seen.Get(field), hashOfField(values), hashOfField(form[field])
		switch text := strings.Join(values, ", "); {
		case now == before || now == typed:
		case typed == before:
			form[field] = values
			notes[field] = "Somebody else has changed this field."
		case text == "":
			notes[field] = "Somebody else has emptied this field. Your input will replace that."
		default:
			notes[field] = "Somebody else has saved “" + text + "” here. Your input will replace that."
		}
	}
	return notes
}

func basisOf(stored url.Values) string {
	basis := url.Values{}
	for field, values := range stored {
		basis.Set(field, hashOfField(values))
	}
	return basis.Encode()
}

// hashOfField identifies the values of a field. It ignores what a browser changes: line breaks, the order of ticked
// boxes, and whether an empty field is sent.
func hashOfField(values []string) string {
	text := strings.Join(slices.Sorted(slices.Values(values)), "\x00")
	sum := sha256.Sum256([]byte(strings.TrimSpace(strings.ReplaceAll(text, "\r\n", "\n"))))
	return hex.EncodeToString(sum[:8])
}
