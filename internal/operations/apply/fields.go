package apply

import (
	"cmp"
	"encoding/json"
	"maps"
	"reflect"
	"strings"

	"github.com/grantd/grantd/wire"
)

// fieldTypes has the types of the members of a JSON object, by their names.
type fieldTypes map[string]reflect.Type

var (
	anyType    = reflect.TypeFor[any]()
	secretType = reflect.TypeFor[wire.Secret]()
	stringType = reflect.TypeFor[string]()
)

// fieldReinstate is not for files, where it would also bring back each secret that is withdrawn later.
const fieldReinstate = "reinstate"

// fieldSkipSecretCheck is not for files, where it would also let each later typo pass.
const fieldSkipSecretCheck = "skip_secret_check"

// fieldEndangerAccounts is not for files, where it would also let each later change pass.
const fieldEndangerAccounts = "endanger_accounts"

// kindFields returns the fields of a kind of object. Package wire is their one source.
func kindFields(kind string) fieldTypes {
	switch kind {
	case wire.SetupWebhooks:
		fields := fieldsOf(reflect.TypeFor[wire.NewWebhook]())
		delete(fields, fieldReinstate)
		return fields
	case wire.SetupKeys:
		fields := fieldsOf(reflect.TypeFor[wire.KeyDeclaration]())
		delete(fields, "ttl")
		delete(fields, fieldReinstate)
		return fields
	}
	fields := fieldsOf(reflect.TypeFor[wire.Provider]())
	if kind == wire.SetupProviders {
		fields["extends"] = stringType
	} else {
		maps.Copy(fields, fieldsOf(reflect.TypeFor[wire.NewIntegration]()))
		delete(fields, fieldSkipSecretCheck)
		delete(fields, fieldEndangerAccounts)
	}
	return fields
}

func fieldsOf(t reflect.Type) fieldTypes {
	fields := fieldTypes{}
	for _, f := range reflect.VisibleFields(t) {
		if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); name != "" && name != "-" {
			fields[name] = asInJSON(f.Type)
		}
	}
	return fields
}

// asInJSON returns a type whose kind says how t is written.
func asInJSON(t reflect.Type) reflect.Type {
	switch {
	case t.Kind() == reflect.Pointer:
		return asInJSON(t.Elem())
	case t == reflect.TypeFor[wire.Time]():
		return stringType
	case reflect.PointerTo(t).Implements(reflect.TypeFor[json.Unmarshaler]()):
		return anyType
	}
	return t
}

// partType returns the type of a member or an element of t. Whether there may be one is for the node to say.
func partType(t reflect.Type, name string) reflect.Type {
	switch t.Kind() {
	case reflect.Struct:
		return cmp.Or(fieldsOf(t)[name], anyType)
	case reflect.Map, reflect.Slice:
		return asInJSON(t.Elem())
	}
	return anyType
}
