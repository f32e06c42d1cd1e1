package sources

import (
	"go/ast"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// rowsOfKinds assigns each kind of stored, sealed or signed object to a row of the table in
// docs/reference/ending.md. [kindOf] says how the kinds are named.
var rowsOfKinds = map[string]string{
	"API keys":            "key/ key-use/",
	"Minted keys":         "FieldMintedKey",
	"Customers' sessions": "FieldCustomerSession",
	"Dashboard sessions":  "FieldSession signed-out/",
	"Links, device codes and unconfirmed grants": "link/ FieldVerifier FieldDeviceCode FieldHeldGrant FieldLinkParams FieldRefusedPerson",
	"Approval links":            "", // They are in the records of links.
	"Webhooks":                  "webhook/ FieldWebhookSecret",
	"Unclaimed installs":        "install/ FieldInstall FieldInstallTokens",
	"Hashes of exchanged codes": "exchange/",
	"Integrations and catalogue entries": "integration/ own-integration/ provider/ retired/ logo/ usage/ " +
		"FieldClientSecret FieldClientKey FieldDPoPKey FieldRegistration FieldSigningSecret FieldPreviousSecret",
	"Accounts with their history": "tagAccount tagHistory tagSchedule tagRevoke tagGrant tagUse tagJournal tagLog tagState tagCount tagIndex tagStaged " +
		"FieldAccessToken FieldRefreshToken FieldAPIKey FieldPassword FieldValues FieldProfile FieldFurtherSecrets",
	"Dashboard batches":                            "batch/ batch-part/ batch-form/",
	"Events and deliveries":                        "tagEvent tagWebhook",
	"Names of tenants and tools":                   "tenant/ tool-name/",
	"Sealing keys":                                 "keyset/",
	"Revocations, deletions, reports and receipts": "accountless/ revocation/ deletion/ user-deletion/ deleted-user/ Revocation Deletion UserDeletion",
	"Audit log":                                    "tagAudit purposeRecord purposeBlock purposeExport",
	"Backups":                                      "signedAs backups/ chunks/ locks/ marks/",
	"Declarations for `grantd apply`":              "managed/ withdrawn/ pruned-key/",
	"Cursors and positions":                        "FieldCursor FieldPosition",
	"Settings of the cluster":                      "setting/ installation/ node/ shard/ tagFormat tagLocal tagStable FieldGrantKey FieldSigningKey Takeover Copy",
}

var recordPrefix = regexp.MustCompile(`^[a-z-]+/`)

// kindOf returns the kind that a constant declares, or "". A record is named by the prefix of its keys. Sealed
// fields, purposes of signatures and the tags of the store are named by their constants.
func kindOf(folder string, spec *ast.ValueSpec) string {
	name := spec.Names[0].Name
	if spec.Type != nil {
		typ := types.ExprString(spec.Type)
		if !strings.Contains(typ, ".") {
			typ = filepath.Base(folder) + "." + typ
		}
		if typ == "model.Field" || typ == "signature.Purpose" {
			return name
		}
	}
	if folder == "storage" && strings.HasPrefix(name, "tag") {
		return name
	}
	text, _ := strconv.Unquote(types.ExprString(spec.Values[0]))
	if prefix := recordPrefix.FindString(text); prefix == text || strings.HasPrefix(name, "key") {
		return prefix
	}
	return ""
}

// TestEveryKindOfObjectSaysWhatEndsIt holds the table of promise I12 complete.
func TestEveryKindOfObjectSaysWhatEndsIt(t *testing.T) {
	page, found := read(t, "docs/reference/ending.md"), map[string]bool{}
	for row, kinds := range rowsOfKinds {
		if !regexp.MustCompile(`(?m)^\| ` + regexp.QuoteMeta(row) + ` \|( [^|]+ \|){7}$`).MatchString(page) {
			t.Errorf("the table has no complete row %q", row)
		}
		for kind := range strings.FieldsSeq(kinds) {
			found[kind] = false
		}
	}
	for _, s := range sources(t) {
		top, _, _ := strings.Cut(s.name, "/")
		if s.test || slices.Contains([]string{"tests", "bench", "scripts", "client"}, top) {
			continue
		}
		for node := range ast.Preorder(s.file) {
			spec, ok := node.(*ast.ValueSpec)
			if !ok || len(spec.Values) == 0 {
				continue
			}
			kind := kindOf(filepath.Dir(s.name), spec)
			if _, hasRow := found[kind]; kind != "" && !hasRow {
				t.Errorf("%s declares %s; decide in docs/reference/ending.md what ends it, and add it to rowsOfKinds", s.name, kind)
			}
			found[kind] = true
		}
	}
	for kind, declared := range found {
		if !declared {
			t.Errorf("rowsOfKinds has %s, which is not declared", kind)
		}
	}
}
