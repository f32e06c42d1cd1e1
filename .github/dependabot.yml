version: 2
updates:
  - package-ecosystem: gomod
    directories: [/, /scripts/release, /tests/mcp/goagent, /tests/released/apidiff, /tests/released/programs, /tests/support/servers/go]
    schedule: {interval: weekly}
    cooldown: {default-days: 7}
    commit-message: {prefix: all}
    groups:
      go: {patterns: ["*"]}
    ignore:
      # Later versions need a genproto without a package that the tests of Tink's GCP extension import, and
      # go mod tidy then fails. Try them again when that extension is updated. govulncheck still covers them.
      - dependency-name: cloud.google.com/go/kms
      - dependency-name: google.golang.org/api
      - dependency-name: google.golang.org/genproto
      # tests/released/programs takes grantd from the checkout.
      - dependency-name: github.com/grantd/grantd

  - package-ecosystem: npm
    directories:
      - /client/typescript
      - /client/examples/recipes
      - /client/examples/typescript
      - /tests/support/chromium
      - /tests/conformance
      - /tests/mcp
      - /tests/sdk/typescript
      - /tests/support/servers/emulate
      - /tests/support/servers/oidc-provider
    schedule: {interval: monthly}
    cooldown: {default-days: 7}
    commit-message: {prefix: all}
    groups:
      npm: {patterns: ["*"], update-types: [minor, patch]}
    ignore:
      # The types are those of the oldest Node.js that the client supports.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]
      # Version 1 is an older, unrelated package of the same name.
      - dependency-name: emulate
        versions: [">=1, <2"]

  - package-ecosystem: pip
    directories: [/client/python, /tests/mcp, /tests/manual/testdata]
    schedule: {interval: monthly}
    cooldown: {default-days: 7}
    commit-message: {prefix: all}
    groups:
      python: {patterns: ["*"], update-types: [minor, patch]}

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/prepare]
    schedule: {interval: monthly}
    cooldown: {default-days: 7}
    commit-message: {prefix: ci}
    groups:
      actions: {patterns: ["*"]}
