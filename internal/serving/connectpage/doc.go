// Package connectpage has the pages that customers see when they connect an account: what a
// link asks for, and what became of it.
//
// It promises: a page runs no script except to close a popup, loads nothing but the logos that the operator has set,
// and never shows a secret that was entered; it can be read in
// the brand's colour, whatever that is; it is in the reader's language, if texts has it.
//
// Where to look: consent.go, enter.go and result.go make the pages, messages.go has the message for each outcome,
// texts has them in each language,
// glossary translates the titles and help of the catalogue, page.go writes the page, autofill.go
// deals with password managers, description.go describes providers in one line, and scopes.go
// says what scopes allow.
// The translations are model-translated.
package connectpage
