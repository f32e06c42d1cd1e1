package httpapi

import (
	"encoding/json"
	"reflect"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/wire"
)

// TestEverySettingOfAnIntegrationSurvives: a field that one of the forms lacks would be erased by
// the next change in the dashboard.
func TestEverySettingOfAnIntegrationSurvives(t *testing.T) {
	var sent wire.NewIntegration
	fillFields(t, reflect.ValueOf(&sent).Elem(), "")
	spec := specOf(sent)
	if spec.ClientKey.Reveal() != sent.ClientKey.Reveal() || spec.DPoPKey.Reveal() != sent.DPoPKey.Reveal() || spec.Certificate != sent.ClientCertificate {
		t.Errorf("the key or its certificate is lost: %+v", spec)
	}
	shown := integrationOf(&integration.Integration{Spec: spec, ID: "all"})
	shown.Version = sent.Version
	// These stay at the server.
	sent.ClientSecret, sent.ClientKey, sent.DPoPKey, sent.ClientCertificate, sent.MCPURL = "", "", "", "", ""
	sent.SigningSecret = ""
	sent.SkipSecretCheck, sent.EndangerAccounts = false, false
	if got := shown.Edit(); !reflect.DeepEqual(got, sent) {
		t.Errorf("sent  %+v\nedits %+v", sent, got)
	}
	var again integration.Spec
	b, err := json.Marshal(spec)
	if err == nil {
		err = json.Unmarshal(b, &again)
	}
	spec.SigningSecret = model.Secret{}
	if spec.ClientKey, spec.DPoPKey = (model.Secret{}), (model.Secret{}); err != nil || !reflect.DeepEqual(again, spec) {
		t.Errorf("given  %+v\nstored %+v, %v", spec, again, err)
	}
}

// fillFields gives every field below v a value of its own.
func fillFields(t *testing.T, v reflect.Value, name string) {
	t.Helper()
	switch v.Kind() {
	case reflect.String:
		v.SetString(name)
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int:
		v.SetInt(int64(len(name)))
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fillFields(t, v.Elem(), name)
	case reflect.Struct:
		for f, value := range v.Fields() {
			fillFields(t, value, name+"."+f.Name)
		}
	case reflect.Slice:
		if v.Type() == reflect.TypeFor[json.RawMessage]() {
			v.SetBytes([]byte(`"` + name + `"`))
			return
		}
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fillFields(t, v.Index(0), name)
	case reflect.Map:
		value := reflect.New(v.Type().Elem()).Elem()
		fillFields(t, value, name)
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(reflect.ValueOf("key"), value)
	default:
		t.Fatalf("%s: no value for the type %v", name, v.Type())
	}
}
