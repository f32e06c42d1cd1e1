package main

// suite is a group of tests that one go test runs, or a command.
type suite struct {
	name, about string
	// quick is set for the suites of make test.
	quick bool
	// soak is set for a suite that only make soak runs.
	soak bool
	// tests selects the suite's tests. If several suites select a test, the most precise pattern gets it.
	// Slow packages come first, so that nothing is waited for at the end.
	tests []pattern
	// longOf names the suite from which this one takes the tests in long.txt.
	longOf string
	// repeats names the suites whose tests this one runs again with other flags. It has no tests of its own then.
	repeats []string
	// except selects the tests that are not repeated.
	except     []pattern
	env, flags []string
	command    string
}

var (
	// Collecting garbage less often saves a fifth of the time. A process of grantd inherits the setting,
	// so the suites that mainly test such processes keep the default.
	lessGarbageCollection = []string{"GOGC=400"}
	// Goroutines in virtual time mostly wake each other, which costs a third more across processors.
	// And the race detector of Go 1.26 can crash when two processors fire timers of one bubble.
	oneProcessor = []string{"-cpu=1", "-parallel=4"}
	// Tests of real processes mostly wait.
	fourAtATime = []string{"-parallel=4"}

	// The race detector needs cgo, and by default makes each process sleep for a second at its end.
	raceEnv     = append([]string{"CGO_ENABLED=1", "GORACE=atexit_sleep_ms=0"}, lessGarbageCollection...)
	raceFlags   = append([]string{"-race", "-short"}, oneProcessor...)
	raceRepeats = []string{"packages", "simulations", "long", "long-sim"}
	// Under the race detector, Pebble checks its invariants and records a stack for each iterator, so each of these
	// packages takes minutes. The tests of whole nodes take the same code through the detector.
	slowUnderRace = []pattern{"actors", "storage", "actors/scenarios", "internal/connect/scenarios", "internal/registry/scenarios"}
)

// suites run one after the other, so that no simulation takes the processors from a test in real time.
var suites = []*suite{
	{
		name: "packages", about: "the tests beside the code; the real program with released data, kills and the README", quick: true,
		env: lessGarbageCollection, flags: []string{"-p=5", "-parallel=4"},
		tests: []pattern{
			// The tests of the real program mostly wait, and the other packages are linked meanwhile.
			"tests/released:Test*ReleasedData*", "tests/released:TestReleasedInterfaceIsStillThere", "tests/released:TestWhatTheNewestReleaseLacksIsGated",
			"tests/kill:TestAFewKillsAtEachStep", "tests/kill:TestSearchFindsEverySecretWhereverItStands",
			"tests/manual:TestEveryCommandInTheREADMEWorks", "tests/products",
			// These tests of internal/node run in real time.
			"internal/node:TestNodesOnRealSockets", "internal/node:TestAnOldAdminKeyFileBringsNoOldKeyBack",
			"tests/quirks", "storage", "internal/cli", "internal/providers/catalog", "...",
		},
	},
	{
		name: "simulations", about: "nodes and clusters in virtual time, with fixed seeds", quick: true,
		env: lessGarbageCollection, flags: oneProcessor,
		tests: []pattern{
			"actors", "internal/node", "tests/sim", "actors/scenarios", "internal/connect/scenarios", "internal/operations/fencing/scenarios", "internal/registry/scenarios", "internal/serving/mcpgateway/scenarios",
			"cluster/consensus", "tests/behaviour", "internal/connect/exchange", "internal/activity/events/scenarios", "cluster/placement", "tests/ageing",
		},
	},
	{
		name: "long", about: "the long tests in real time, such as each provider's ways to authenticate", longOf: "packages",
		env: lessGarbageCollection, flags: []string{"-p=3", "-parallel=4"},
		tests: []pattern{"tests/quirks", "storage", "internal/node", "..."},
	},
	{
		name: "long-sim", about: "the long simulations, such as random faults and bad days", longOf: "simulations",
		env: lessGarbageCollection, flags: oneProcessor,
		tests: []pattern{"tests/sim", "..."},
	},
	{name: "lint", about: "gofmt, golangci-lint, actionlint and go mod tidy", command: "make --no-print-directory format golangci workflows tidy-check"},
	{
		name: "race", about: "the short tests of concurrent code, with the race detector", repeats: raceRepeats,
		env: raceEnv, flags: raceFlags, except: slowUnderRace,
		tests: []pattern{
			"internal/node", "actors/...", "tests/sim", "tests/behaviour", "cluster/...", "storage/...", "envelope/...", "wire/...", "client/...", "bench/...",
			"internal/operations/moving/accountfile/nango", "internal/activity/audit/...", "internal/util/cache", "internal/operations/backup/...", "internal/cli/...", "internal/connect", "internal/connect/exchange", "internal/activity/events/...",
			"internal/oauth/integrationcheck", "internal/serving/mcpgateway", "internal/serving/apitools", "internal/model/listing", "internal/operations/monitoring/...", "internal/oauth/...",
			"internal/util/outgoing", "internal/serving/proxy", "internal/registry/...", "internal/serving/...", "internal/operations/fencing/scenarios",
		},
	},
	{
		name: "race-long", about: "the slowest packages with the race detector; a part of make soak", repeats: raceRepeats,
		env: raceEnv, flags: raceFlags, tests: slowUnderRace, soak: true,
	},
	{
		name: "system", about: "real nodes with outside servers, databases and faults, and the manual's commands", flags: []string{"-p=3", "-parallel=4"},
		tests: []pattern{
			"tests/cluster", "tests/chaos", "tests/grants", "tests/manual", "tests/proxy", "tests/balancer", "tests/operations", "tests/kill",
			"tests/mcp", "tests/credentials", "tests/pages", "tests/support/authserver", "tests/quirks:TestEntriesAtEmulators",
			"bench:TestOnlyALockSavesTheGrant", "bench:TestKilledProcessesStartAgain", "bench:TestOthersAnswerForAProcessThatStaysAway",
			"bench:TestReplicatedPostgres*", "bench:TestRivalsServeAFleet",
			"internal/operations/moving/accountfile/database:TestPostgres", "internal/operations/moving/accountfile/database:TestMariaDB",
			"internal/cli/moving:TestImportFromPostgres", "internal/cli:TestMariaDB*", "internal/cli:TestNoGrantIsLostWhileAccountsChangeSides", "internal/cli:TestShellsComplete",
		},
	},
	{
		name: "browser", about: "the dashboard and the pages for customers, in Chromium", flags: fourAtATime,
		tests: []pattern{
			"tests/pages:Test*InABrowser", "tests/pages:TestComponentInFrameworks", "tests/pages:TestFormsWithAPasswordManager",
			"tests/pages:TestPeopleSignInAtARealIssuer", "tests/cluster:Test*InABrowser*", "tests/mcp:TestAgentsAskToConnect",
			"tests/sdk:TestAnInstallInABrowser",
		},
	},
	{name: "company", about: "a cluster between nginx and Squid, in network namespaces", tests: []pattern{"tests/company"}},
	{name: "clients", about: "the three clients, with their linters and type checkers, a generated one, and the recipes", flags: fourAtATime, tests: []pattern{"tests/sdk"}},
	{name: "conformance", about: "the MCP project's conformance suite, against a real node", tests: []pattern{"tests/conformance"}},
	{name: "deploy", about: "packages, the container image and Kubernetes", flags: fourAtATime, tests: []pattern{"tests/kubernetes", "tests/release"}},
	{
		name: "upgrade", about: "programs written for the newest release, and the upgrade from it", flags: fourAtATime,
		tests: []pattern{
			"tests/cluster:TestNodesAreUpgradedOneByOne", "tests/cluster:TestEveryRecordSurvivesMixedVersions",
			"tests/cluster:TestNodesBeforeThePreviousReleaseAreRefused", "tests/cluster:TestAccountsOfAnEarlierReleaseGetTheirHolders",
			"tests/cluster:TestCustomersConnectThroughoutTheUpgradeOfSessions",
			"tests/cluster:TestRevocationsSurviveAChangeOfVersion", "tests/released", "tests/behaviour:TestCompared*",
		},
	},
}
