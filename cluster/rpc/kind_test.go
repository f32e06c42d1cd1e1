package rpc

import (
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire/rpcpb"
)

// ofStream is greater than the numbers of the messages about the stream itself.
const ofStream = 16

func TestEachKindOfRequestHasARow(t *testing.T) {
	fields := (&rpcpb.Request{}).ProtoReflect().Descriptor().Oneofs().ByName("kind").Fields()
	rows := 0
	for i := range fields.Len() {
		field := fields.Get(i)
		if field.Number() < ofStream {
			continue
		}
		rows++
		req := &rpcpb.Request{}
		want, named := nameAccount(req.ProtoReflect().Mutable(field).Message())
		k, ok := kindOf(req)
		if !ok {
			t.Errorf("add a row for %s to kinds, in calls.go", field.Name())
			continue
		}
		if k.node == nil && k.service == nil && field.Name() != "forwarded" { // The server unwraps that one.
			t.Errorf("nothing may send %s", field.Name())
		}
		if (k.ref != nil) != named || named && k.ref(req) != want {
			t.Errorf("the row of %s does not tell which account it is about", field.Name())
		}
	}
	if rows != len(kinds) {
		t.Errorf("%d rows for %d kinds", len(kinds), rows)
	}
}

// nameAccount sets the account that a message is about, if it is about one.
func nameAccount(m protoreflect.Message) (model.Ref, bool) {
	if f := m.Descriptor().Fields().ByName("import"); f != nil {
		m = m.Mutable(f).Message()
	}
	if f := m.Descriptor().Fields().ByName("ref"); f != nil {
		m = m.Mutable(f).Message()
	}
	r, ok := m.Interface().(*rpcpb.Ref)
	if !ok {
		return model.Ref{}, false
	}
	r.Tenant, r.Id = "acme", "crm"
	return model.Ref{Tenant: "acme", ID: "crm"}, true
}
