package oauth

import (
	"context"
	"errors"
	"net"
	"syscall"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/outgoing"
)

// Codes of failures without an answer.
const (
	codeTimeout          = "timeout"
	codeCanceled         = "canceled"
	codeTooLate          = "deadline_passed"
	codeDNS              = model.CodeDNS
	codeTLS              = model.CodeTLS
	codeRefused          = "connection_refused"
	codeUnreachable      = "unreachable"
	codeTooManyOpenFiles = "too_many_open_files"
	codeLost             = "connection_lost"
)

// transportErrorCode names the reason why a request has no answer.
func transportErrorCode(f *requestTracker, err error) string {
	var timeout net.Error
	diagnosis, _ := outgoing.Diagnose(err, outgoing.TrustIntegration)
	isLate := errors.Is(err, errTooLate) || errors.Is(context.Cause(f.ctx), errTooLate)
	switch {
	case isLate && !f.sent():
		return codeTooLate
	case isLate, errors.Is(context.Cause(f.ctx), context.DeadlineExceeded):
		return codeTimeout
	case f.ctx.Err() != nil:
		return codeCanceled
	case errors.Is(err, syscall.EMFILE), errors.Is(err, syscall.ENFILE):
		return codeTooManyOpenFiles
	case diagnosis.Hop == outgoing.HopProxy:
		return model.CodeProxy
	case diagnosis.Hop == outgoing.HopName:
		return codeDNS
	case errors.Is(err, syscall.ECONNREFUSED):
		return codeRefused
	case errors.Is(err, syscall.ENETUNREACH), errors.Is(err, syscall.EHOSTUNREACH):
		return codeUnreachable
	case errors.As(err, &timeout) && timeout.Timeout():
		return codeTimeout
	case f.noTLS.Load() || diagnosis.Hop == outgoing.HopCertificate:
		return codeTLS
	}
	return codeLost
}

// transportErrorText describes such a code where [outgoing.Diagnose] knows no more.
func transportErrorText(code string) string {
	switch code {
	case codeTimeout:
		return "the time ran out"
	case codeCanceled:
		return "it was given up"
	case codeTooLate:
		return "its deadline had passed"
	case codeTLS:
		return "the TLS handshake failed"
	case codeRefused:
		return "the connection was refused"
	case codeUnreachable:
		return "there is no way to the host"
	}
	return "the connection was lost"
}
