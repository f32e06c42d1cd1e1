package kubernetes

import (
	"net/http"
	"regexp"
	"strings"
	"testing"
)

func TestZonesAreOptIn(t *testing.T) {
	const ownSpread = "topologySpreadConstraints: [{maxSkew: 2, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway}]"
	const otherSpread = "topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway}]"
	spread := regexp.MustCompile(`maxSkew: (\d)\s+(?:minDomains: (\d)\s+)?topologyKey: topology.kubernetes.io/zone\s+whenUnsatisfiable: (\w+)`)
	for _, tc := range []struct {
		values, spread string
		variables      int
	}{
		{"", "", 0},
		{"zones: null", "", 0},
		{ownSpread, "2 ScheduleAnyway", 0},
		{pageBlocks(t, "yaml values")["Zones"][0], "1 DoNotSchedule 3", 1},
		{"zones: soft", "1 ScheduleAnyway", 1},
		{"zones: soft\nminZones: 3", "1 ScheduleAnyway", 1}, // Kubernetes would refuse minDomains here.
		{"zones: hard\n" + otherSpread, "1 DoNotSchedule", 1},
		{"zones: hard\n" + ownSpread, "2 ScheduleAnyway", 1},
		{"zones: hard\nenv: [{name: GRANTD_CLUSTER_ZONE, value: own}]", "1 DoNotSchedule", 1},
	} {
		set, got := rendered(t, render(t, tc.values), "StatefulSet"), ""
		for _, m := range spread.FindAllStringSubmatch(set, -1) {
			got += strings.TrimSpace(m[1] + " " + m[3] + " " + m[2])
		}
		if variables := strings.Count(set, "name: GRANTD_CLUSTER_ZONE"); got != tc.spread || variables != tc.variables {
			t.Errorf("%q: the spread is %q, and %d variables name the zone", tc.values, got, variables)
		}
	}
}

// learnsItsZone checks that Kubernetes gives a scheduled pod the label that the chart reads.
func learnsItsZone(t *testing.T, s *apiServer) {
	field := regexp.MustCompile(`GRANTD_CLUSTER_ZONE\s+valueFrom: .*"metadata.labels\['(.+)'\]"`).FindStringSubmatch(render(t, "zones: hard"))
	if field == nil {
		t.Fatal("the zone does not come from a label")
	}
	post := func(path string, body object) {
		must(t, s.call(t.Context(), http.MethodPost, "/api/v1/"+path, body, nil))
	}
	name := object{"name": "zoned"}
	post("nodes", object{"metadata": object{"name": "zoned", "labels": object{"topology.kubernetes.io/zone": "eu-west-1b"}}})
	post("namespaces", object{"metadata": name})
	post("namespaces/zoned/pods", object{"metadata": name, "spec": object{"containers": []object{{"name": "grantd", "image": "grantd"}}}})
	post("namespaces/zoned/pods/zoned/binding", object{"metadata": name, "target": object{"kind": "Node", "name": "zoned"}})
	var scheduled struct {
		Metadata struct{ Labels map[string]string }
	}
	must(t, s.call(t.Context(), http.MethodGet, "/api/v1/namespaces/zoned/pods/zoned", nil, &scheduled))
	if labels := scheduled.Metadata.Labels; labels[field[1]] != "eu-west-1b" {
		t.Errorf("the chart reads %s, and the pod has %v", field[1], labels)
	}
}
