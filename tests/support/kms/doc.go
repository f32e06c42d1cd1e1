// Package kms runs key services on this machine for tests.
//
// [StartAWS] runs a server that others wrote. [StartVault] and [StartGoogle] answer encrypt and
// decrypt as the API references of HashiCorp Vault and of Google Cloud KMS say. Tests must not
// let the vendors' clients look for credentials on the network: Environ of each server has what
// they need, and [Offline] what keeps them from looking further.
package kms

import (
	"strings"
	"testing"
)

// Offline returns the environment that keeps clients from asking the metadata servers of
// clouds for credentials.
func Offline() []string {
	return []string{"AWS_EC2_METADATA_DISABLED=true", "AWS_CONFIG_FILE=/dev/null", "AWS_SHARED_CREDENTIALS_FILE=/dev/null", "GCE_METADATA_HOST=127.0.0.1:1"}
}

// Setenv sets variables of the form NAME=VALUE for the test.
func Setenv(t *testing.T, environ []string) {
	t.Helper()
	for _, v := range environ {
		name, value, _ := strings.Cut(v, "=")
		t.Setenv(name, value)
	}
}
