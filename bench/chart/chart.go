package chart

import (
	"image/color"
	"math"
)

// The edges of the area for data, and the distances of labels, in pixels. The legend is to the right.
const (
	left       = 70
	right      = width - 160
	top        = 60
	bottom     = height - 60
	gap        = 6
	lineHeight = 18
)

var (
	axisColor = color.RGBA{0x44, 0x44, 0x44, 0xff}
	gridColor = color.RGBA{0xe0, 0xe0, 0xe0, 0xff}
)

// Point is a pair of finite coordinates.
type Point struct{ X, Y float64 }

// Series is the data of one entry in the legend.
type Series struct {
	Name   string
	Color  color.RGBA
	Points []Point
}

// Chart is what a picture shows. It needs at least one point.
type Chart struct {
	Title, XLabel, YLabel string
	Series                []Series
}

// Bars draws a bar for each point. X is the index of its group, and Y must not be negative.
func (c Chart) Bars(groups []string) *Picture {
	_, largest := c.bounds()
	y := linearAxis(largest.Y, bottom, top)
	p := c.frame(y)
	groupWidth := (right - left) / float64(len(groups))
	rows := min(1+len(groups)/7, 3) // many names would overlap in one row
	for i, name := range groups {
		p.addLabel(name, Point{left + (float64(i)+0.5)*groupWidth, float64(bottom + 2*gap + i%rows*lineHeight)}, middle)
	}
	barWidth := groupWidth / float64(len(c.Series)+2)
	for i, s := range c.Series {
		for _, point := range s.Points {
			x := left + point.X*groupWidth + (float64(i)+1.5)*barWidth
			// A bar begins below the axis, so that one of zero shows.
			p.addLine(s.Color, barWidth, Point{x, bottom + 2}, Point{x, y.pixel(point.Y)})
		}
	}
	return p
}

// Curves draws a line for each series. Both axes are logarithmic, so all coordinates must be positive.
func (c Chart) Curves(xTicks []Tick) *Picture {
	smallest, largest := c.bounds()
	return c.overLogAxis(xTicks, logAxis(smallest.Y/2, largest.Y*2, bottom, top)) // wide enough to have a tick
}

// Scaling is like [Chart.Curves], but Y is linear and begins at zero.
func (c Chart) Scaling(xTicks []Tick) *Picture {
	_, largest := c.bounds()
	return c.overLogAxis(xTicks, linearAxis(largest.Y, bottom, top))
}

func (c Chart) overLogAxis(xTicks []Tick, y axis) *Picture {
	smallest, largest := c.bounds()
	x := logAxis(smallest.X, largest.X*1.1, left, right)
	p := c.frame(y)
	for _, tick := range xTicks {
		at := x.pixel(tick.Value)
		p.addLine(gridColor, 1, Point{at, top}, Point{at, bottom})
		p.addLabel(tick.Label, Point{at, bottom + 2*gap}, middle)
	}
	c.addLines(p, x, y)
	return p
}

// Scale is how an axis spreads its values.
type Scale int

// The scales. A logarithmic one needs positive values.
const (
	Linear Scale = iota
	Logarithmic
)

// Timeline draws a line for each series, with X as the time from zero. It marks where each phase begins.
func (c Chart) Timeline(scale Scale, phases []Tick) *Picture {
	smallest, largest := c.bounds()
	x := linearAxis(largest.X, left, right)
	y := linearAxis(largest.Y, bottom, top)
	if scale == Logarithmic {
		y = logAxis(smallest.Y/2, largest.Y*2, bottom, top)
	}
	p := c.frame(y)
	for _, tick := range x.ticks {
		p.addLabel(tick.Label, Point{x.pixel(tick.Value), bottom + 2*gap}, middle)
	}
	for _, phase := range phases {
		at := x.pixel(phase.Value)
		p.addLine(axisColor, 1, Point{at, top}, Point{at, bottom})
		p.addLabel(phase.Label, Point{at + gap, top + 2*gap}, start)
	}
	c.addLines(p, x, y)
	return p
}

func (c Chart) addLines(p *Picture, x, y axis) {
	for _, s := range c.Series {
		var pixels []Point
		for _, point := range s.Points {
			pixels = append(pixels, Point{x.pixel(point.X), y.pixel(point.Y)})
		}
		p.addLine(s.Color, 2, pixels...)
	}
}

// bounds returns the corners of the rectangle that holds all points.
func (c Chart) bounds() (smallest, largest Point) {
	smallest = Point{math.Inf(1), math.Inf(1)}
	for _, s := range c.Series {
		for _, p := range s.Points {
			smallest = Point{min(smallest.X, p.X), min(smallest.Y, p.Y)}
			largest = Point{max(largest.X, p.X), max(largest.Y, p.Y)}
		}
	}
	return smallest, largest
}

// frame returns a picture with the titles, the axes and the legend.
func (c Chart) frame(y axis) *Picture {
	p := new(Picture)
	p.addLabel(c.Title, Point{width / 2, lineHeight}, middle)
	p.addLabel(c.XLabel, Point{(left + right) / 2, height - lineHeight}, middle)
	p.addLabel(c.YLabel, Point{left, top - lineHeight}, middle)
	for _, tick := range y.ticks {
		at := y.pixel(tick.Value)
		p.addLine(gridColor, 1, Point{left, at}, Point{right, at})
		p.addLabel(tick.Label, Point{left - gap, at}, end)
	}
	p.addLine(axisColor, 1, Point{left, top}, Point{left, bottom}, Point{right, bottom})
	for i, s := range c.Series {
		at := float64(top + gap + i*lineHeight)
		p.addLine(s.Color, 2*gap, Point{right + 2*gap, at}, Point{right + 4*gap, at})
		p.addLabel(s.Name, Point{right + 5*gap, at}, start)
	}
	return p
}
