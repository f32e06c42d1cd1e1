package bench

import (
	"fmt"
	"image/color"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/grantd/grantd/bench/chart"
)

// colours are those of Okabe and Ito, which colour-blind people can tell apart. The strategies have them in
// the order of [Strategies], and any other has the last.
var colours = []color.RGBA{
	{0xd5, 0x5e, 0x00, 0xff}, {0xe6, 0x9f, 0x00, 0xff}, {0x99, 0x99, 0x99, 0xff}, {0xcc, 0x79, 0xa7, 0xff},
	{0x00, 0x72, 0xb2, 0xff}, {0x56, 0xb4, 0xe9, 0xff}, {0x00, 0x9e, 0x73, 0xff}, {0xf0, 0xe4, 0x42, 0xff},
	{0xe6, 0x9f, 0x00, 0xff}, {0x00, 0x9e, 0x73, 0xff}, // The proxies share no plot with the strategies of these colours.
	{0x00, 0x00, 0x00, 0xff},
}

// colourOf gives another build of a strategy a darker shade of the strategy's colour.
func colourOf(strategy string) color.RGBA {
	name, _, isOtherBuild := strings.Cut(strategy, "@")
	at := slices.IndexFunc(Strategies(), func(s Strategy) bool { return s.Name == name })
	if at < 0 {
		return colours[len(colours)-1]
	}
	c := colours[at]
	if isOtherBuild {
		return color.RGBA{c.R, c.G / 2, c.B / 2, c.A}
	}
	return c
}

// WritePlots writes plots into a folder, each as SVG and as PNG: refreshes and grants lost of all scenarios,
// the waits in each, the timelines of the scenario overload, and the rates of fleets by their size. It returns
// the names of the files.
func (r *Report) WritePlots(dir string) (files []string, err error) {
	for _, p := range r.plots() {
		png, err := p.picture.PNG()
		if err != nil {
			return files, fmt.Errorf("bench: draw %s: %w", p.name, err)
		}
		name := filepath.Join(dir, p.name)
		if err := os.WriteFile(name+".svg", p.picture.SVG(), 0o666); err != nil {
			return files, err
		}
		if err := os.WriteFile(name+".png", png, 0o666); err != nil {
			return files, err
		}
		files = append(files, name+".svg", name+".png")
	}
	return files, nil
}

// plot is a picture with the base name of its files.
type plot struct {
	name    string
	picture *chart.Picture
}

// plots returns the plots for which the report has data.
func (r *Report) plots() []plot {
	lost := "Grants lost"
	for _, t := range r.Tables {
		if slices.ContainsFunc(t.Results, func(r Result) bool { return r.Stuck > 0 }) {
			lost = "Grants lost or stuck" // who never refreshes loses none
		}
	}
	plots := []plot{
		{"refreshes", r.bars("Requests to the provider for each account", func(r Result) int { return r.ProviderRequests })},
		{"grants-lost", r.bars(lost+", in percent", func(r Result) int { return 100 * (r.GrantsLost + r.Stuck) })},
	}
	for _, t := range r.Tables {
		if t.isFleet() {
			continue
		}
		plots = append(plots, plot{"waits-" + t.Scenario, t.curves()})
		if t.isOverload() {
			plots = append(plots, t.overloadPlots()...)
		}
	}
	plots = slices.Concat(plots, r.fleetPlots(fleet().Name), r.fleetPlots(proxy().Name))
	return slices.DeleteFunc(plots, func(p plot) bool { return p.picture == nil })
}

// bars draws a count per account, with a group of bars for each scenario in which tokens were refreshed.
// It returns nil if there is no such scenario.
func (r *Report) bars(title string, count func(Result) int) *chart.Picture {
	c := chart.Chart{Title: title}
	var scenarios []string
	for _, t := range r.Tables {
		if !t.refreshes() || t.isFleet() {
			continue
		}
		for _, result := range t.Results {
			perAccount := float64(count(result)) / float64(max(result.Accounts, 1))
			addPoint(&c, result.Strategy, float64(len(scenarios)), perAccount)
		}
		scenarios = append(scenarios, t.Scenario)
	}
	if c.Series == nil {
		return nil
	}
	return c.Bars(scenarios)
}

// curves draws how long callers waited. It returns nil if none got a token.
func (t Table) curves() *chart.Picture {
	c := chart.Chart{Title: t.Title, XLabel: "percentile of the callers who got a token", YLabel: "wait in ms"}
	var ticks []chart.Tick
	for _, result := range t.Results {
		for _, point := range result.Waits.Curve {
			tick := chart.Tick{Value: 100 / (100 - point.Percentile), Label: fmt.Sprint(point.Percentile)}
			addPoint(&c, result.Strategy, tick.Value, max(point.Wait, 0.01))
			if point.Percentile >= 25 && !slices.Contains(ticks, tick) { // there is no room for the others
				ticks = append(ticks, tick)
			}
		}
	}
	if c.Series == nil {
		return nil
	}
	return c.Curves(ticks)
}

// addPoint adds a point to the series of a strategy.
func addPoint(c *chart.Chart, strategy string, x, y float64) {
	at := slices.IndexFunc(c.Series, func(s chart.Series) bool { return s.Name == strategy })
	if at < 0 {
		at = len(c.Series)
		c.Series = append(c.Series, chart.Series{Name: strategy, Color: colourOf(strategy)})
	}
	c.Series[at].Points = append(c.Series[at].Points, chart.Point{X: x, Y: y})
}
