package connect

import (
	"errors"
	"fmt"
	"strings"
	"unicode"
)

// maxDescription is how many characters of a callback's error_description are kept.
const maxDescription = 300

// errorDescription returns the provider's explanation of the error in a callback, as one line of bounded length.
func (v *verdict) errorDescription() string {
	if !v.outcome.saidByProvider() {
		return ""
	}
	words := strings.FieldsFunc(v.params.Get("error_description"), func(r rune) bool { return !unicode.IsPrint(r) || r == ' ' })
	text := []rune(strings.Join(words, " "))
	return string(text[:min(len(text), maxDescription)])
}

// causeOfRefusal returns what the outcome does not say about a callback that was refused without an exchange, or nil.
func (v *verdict) causeOfRefusal() error {
	switch {
	case v.outcome == OutcomeIssuer && v.misdirected:
		return errors.New("the answer came to another callback URL than the integration's")
	case v.outcome == OutcomeIssuer:
		return fmt.Errorf("the answer names the issuer %.256q; if that is the provider's own, set it as the integration's issuer", v.params.Get("iss"))
	case v.outcome == OutcomeEnded:
		return v.closed
	case v.outcome == OutcomeUnknown:
		return errors.New("the link has no attempt with this state, or has dropped it for newer ones")
	case v.errorDescription() != "":
		return fmt.Errorf("the answer has the description %q", v.errorDescription())
	}
	return nil
}
