// Package sources checks the checkout itself: which package may import which, the rules for all
// Go files, and the links in the documents. It starts no node, and runs again after any edit.
package sources
