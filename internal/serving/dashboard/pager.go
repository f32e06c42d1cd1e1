package dashboard

import (
	"net/url"
	"strconv"
)

// pager says where a page is in a list that the dashboard has read whole.
type pager struct {
	Total          int    // the elements of all pages
	Previous, Next string // the addresses of other pages; empty: there is none
}

// pageNumber returns the number in the address, or 0.
func (v *visit) pageNumber() int {
	number, _ := strconv.Atoi(v.value("page"))
	return number
}

// turnTo returns the elements of the page with a number, or of the nearest one that exists. It adds the numbers of the
// neighbours to the list's path and filters.
func turnTo[T any](all []T, number, size int, path string, filters url.Values) ([]T, pager) {
	last := max((len(all)+size-1)/size, 1)
	number = min(max(number, 1), last)
	address := func(number int) string {
		filters.Set("page", strconv.Itoa(number))
		return path + "?" + filters.Encode()
	}
	p := pager{Total: len(all)}
	if number > 1 {
		p.Previous = address(number - 1)
	}
	if number < last {
		p.Next = address(number + 1)
	}
	return first(all[(number-1)*size:], size), p
}
