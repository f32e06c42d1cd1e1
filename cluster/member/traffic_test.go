package member

import (
	"context"
	"errors"
	"io"
	"net"
	"testing"

	"github.com/grantd/grantd/cluster/fitness"
	"github.com/grantd/grantd/internal/model"
)

func TestOnlyANodeThatAnswersIsBusy(t *testing.T) {
	for name, test := range map[string]struct {
		answering string
		err       error
		isBusy    bool
	}{
		"success":                   {"n2", nil, false},
		"time-out beside answers":   {"n2", context.DeadlineExceeded, true},
		"time-out at a silent node": {"n3", context.DeadlineExceeded, false},
		"refusal for overload":      {"n2", model.ErrOverloaded, true},
		"another refusal":           {"n2", model.ErrInvalid, false},
	} {
		var traffic rpcTraffic
		ctx, cancel := context.WithCancel(t.Context())
		err := traffic.markBusy(ctx, "n2", func() error {
			ours, theirs := net.Pipe()
			go func() {
				theirs.Write([]byte("an answer"))
				theirs.Close()
			}()
			io.ReadAll(countedConn{ours, traffic.counter(test.answering)})
			if errors.Is(test.err, context.DeadlineExceeded) {
				cancel()
			}
			return test.err
		})
		cancel()
		if !errors.Is(err, test.err) || errors.Is(err, fitness.ErrBusy) != test.isBusy {
			t.Errorf("%s: %v", name, err)
		}
	}
}
