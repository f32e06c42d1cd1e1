package connect

import (
	"testing"

	"github.com/grantd/grantd/internal/catalog/catalogtest"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/feature"
)

func TestAPersonEntersWhatAnOlderNodeWouldNotReadFromTheCallback(t *testing.T) {
	for _, c := range []struct {
		id      string
		refusal error
		want    int
	}{{"kommo", nil, 0}, {"kommo", model.ErrInvalid, 1}, {"lightspeed-retail-x", model.ErrInvalid, 0}} {
		entry := catalogtest.Entry(t, c.id)
		links := Connect{require: func(feature.Feature) error { return c.refusal }}
		if got := links.variablesToEnter(&entry); len(got) != c.want {
			t.Errorf("%+v: asks for %v", c, got)
		}
	}
}
