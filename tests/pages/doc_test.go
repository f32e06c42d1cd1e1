// Package pages tests the dashboard and the pages for customers at a real node, mostly in a
// browser, with the scripts in tests/support/chromium. It also takes the pictures of the manual.
package pages

import (
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
