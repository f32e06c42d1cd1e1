package rotation

import (
	"bytes"
	"encoding/base64"
	"encoding/json/jsontext"

	"github.com/grantd/grantd/internal/model"
)

// SealedIn calls fn with everything in a stored record that has the form of a sealed value: the
// record itself, or strings in its JSON. It does not know the kinds of records, so it also
// finds what a newer version has added.
func SealedIn(record []byte, fn func(model.Sealed) error) error {
	if _, ok := model.Sealed(record).Key(); ok {
		return fn(record)
	}
	// Most records have no secret, and parsing them would be most of a count's work.
	if !bytes.HasPrefix(record, []byte("{")) || !bytes.Contains(record, sealedStart) {
		return nil
	}
	d := jsontext.NewDecoder(bytes.NewReader(record), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	for {
		token, err := d.ReadToken()
		if err != nil {
			return nil // the end, or not JSON
		}
		if token.Kind() != jsontext.KindString {
			continue
		}
		v, err := base64.StdEncoding.DecodeString(token.String())
		if _, ok := model.Sealed(v).Key(); ok && err == nil {
			if err := fn(v); err != nil {
				return err
			}
		}
	}
}

// sealedStart is how every sealed value begins in JSON.
var sealedStart = []byte(`"A`)
