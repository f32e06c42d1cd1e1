// Package docs embeds the manual, so that a node can serve the pages of its own version.
package docs

import "embed"

// Files has the pages and their pictures. README.md is the index. The files that only point to
// a page in a folder are left out, because a node redirects to that page.
//
//go:embed README.md architecture.md monitoring.md */*.md pictures
var Files embed.FS
