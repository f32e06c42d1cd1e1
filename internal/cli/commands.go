package cli

import "slices"

// commands has all commands, in the order of the help.
func commands() []command {
	return slices.Concat(
		headed("Run a node",
			devCommand(),
			serveCommand(),
			statusCommand(),
		),
		headed("Set up",
			integrationsCommand(),
			providersCommand(),
			keysCommand(),
			webhooksCommand(),
			applyCommand(),
			installationCommand(),
		),
		headed("Connect and use accounts",
			linkCommand(),
			linksCommand(),
			tokenCommand(),
			callCommand(),
			runCommand(),
			eventsCommand(),
		),
		headed("Manage accounts",
			accountsCommand(),
			refreshCommand(),
			retryCommand(),
			disconnectCommand(),
			scopesCommand(),
			tenantsCommand(),
			usersCommand(),
		),
		headed("Move in and out",
			importCommand(),
			exportCommand(),
		),
		headed("Clusters and backups",
			clusterCommand(),
			certsCommand(),
			backupCommand(),
			restoreCommand(),
			takeoverCommand(),
		),
		headed("Security",
			auditCommand(),
			revokeCommand(),
			sealCommand(),
			adminKeyCommand(),
		),
		headed("Measure",
			herdCommand(),
			benchCommand(),
		),
		headed("About this program",
			versionCommand(),
			completionCommand(),
			manCommand(),
		),
	)
}

// headed puts a heading above some commands.
func headed(heading string, list ...command) []command {
	list[0].heading = heading
	return list
}
