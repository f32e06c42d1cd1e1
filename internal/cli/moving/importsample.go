package moving

const (
	// maxRowsOnTerminal is the size of the largest import of which a terminal shows every row.
	maxRowsOnTerminal = 20
	// rowsOfAKind is how many rows of each kind a terminal shows of a larger one.
	rowsOfAKind = 3
)

// rowKind is what the rows of a sample have in common. A row with a warning is another kind than one without.
type rowKind struct {
	result   string
	hasCause bool
}

// rowSample chooses the rows that a terminal shows, so that they do not scroll away how the columns were understood.
type rowSample struct {
	shown  map[rowKind]int
	hidden int
}

func newRowSample() *rowSample { return &rowSample{shown: map[rowKind]int{}} }

// take counts a row, and reports whether to show it.
func (s *rowSample) take(kind rowKind) bool {
	if s.shown[kind] == rowsOfAKind {
		s.hidden++
		return false
	}
	s.shown[kind]++
	return true
}
