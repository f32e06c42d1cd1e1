package feature

// Listed returns the features of levels.go.
func Listed() []Feature { return listed }
