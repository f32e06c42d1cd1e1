package chart

import (
	"bytes"
	"encoding/xml"
	"image/color"
	"image/png"
	"slices"
	"strings"
	"testing"
)

func TestTicksAreRoundNumbers(t *testing.T) {
	for want, a := range map[string]axis{
		"0 0.2 0.4 0.6 0.8 1": linearAxis(0, 0, 1),
		"0 20 40 60 80 100":   linearAxis(100, 0, 1),
		"0 500 1000 1500":     linearAxis(1201, 0, 1),
		"0.005 0.01 0.02":     logAxis(0.005, 0.02, 0, 1),
		"5000 10000 20000":    logAxis(2001, 49999, 0, 1),
	} {
		var labels []string
		for _, tick := range a.ticks {
			labels = append(labels, tick.Label)
		}
		if got := strings.Join(labels, " "); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestBothFormatsShowTheData(t *testing.T) {
	red := color.RGBA{R: 0xff, A: 0xff}
	of := func(points ...Point) Chart { return Chart{Series: []Series{{"<a> & b", red, points}}} }
	for name, c := range map[string]struct {
		picture *Picture
		highest int // of the red pixels in the middle column
	}{
		"a full bar":     {of(Point{0, 100}).Bars([]string{"a"}), top},
		"half a bar":     {of(Point{0, 100}, Point{1, 50}).Bars([]string{"a", "b", "c"}), (top + bottom) / 2},
		"a bar of zero":  {of(Point{0, 0}).Bars([]string{"a"}), bottom},
		"a timeline":     {of(Point{0, 0}, Point{10, 50}, Point{90, 50}, Point{100, 100}).Timeline(Linear, nil), (top+bottom)/2 - 1},
		"a log timeline": {of(Point{0, 4}, Point{100, 4}).Timeline(Logarithmic, []Tick{{10, "a"}}), (top+bottom)/2 - 1},
		"a flat curve":   {of(Point{1, 4}, Point{100, 4}).Curves(nil), (top+bottom)/2 - 1},
	} {
		t.Run(name, func(t *testing.T) {
			var svg struct {
				Texts []string `xml:"text"`
			}
			if err := xml.Unmarshal(c.picture.SVG(), &svg); err != nil || !slices.Contains(svg.Texts, "<a> & b") {
				t.Errorf("the SVG has the texts %q: %v", svg.Texts, err)
			}
			file, err := c.picture.PNG()
			if err != nil {
				t.Fatal(err)
			}
			image, err := png.Decode(bytes.NewReader(file))
			if err != nil {
				t.Fatal(err)
			}
			y := 0
			for y < height && image.At((left+right)/2, y) != red {
				y++
			}
			if y < c.highest-1 || y > c.highest+1 {
				t.Errorf("the data begin at pixel %d, want %d", y, c.highest)
			}
		})
	}
}
