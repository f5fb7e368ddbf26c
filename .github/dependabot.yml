version: 2
updates:
- package-ecosystem: maven
  directory: /
  schedule: {interval: weekly}
  groups:
    # A new RocksDB comes alone: the part "releases" must show that older releases still open its files.
    libraries:
      update-types: [minor, patch]
      exclude-patterns: ["org.rocksdb:*"]
  ignore:
  # The adapter is compiled against the oldest Spring Boot that it supports.
  - dependency-name: "org.springframework*"
    update-types: ["version-update:semver-major", "version-update:semver-minor"]
  # Version 1.10 adds a usage clause, and prints it among the results of tests.
  - {dependency-name: "net.jqwik:*", versions: ["[1.10,)"]}
  # It keeps the major version that the operator SDK is built with.
  - {dependency-name: "io.fabric8:*", update-types: ["version-update:semver-major"]}
- package-ecosystem: npm
  directory: /express-session/test
  schedule: {interval: weekly}
  groups:
    tests: {patterns: ["*"]}
- package-ecosystem: github-actions
  directory: /
  schedule: {interval: monthly}
  groups:
    actions: {patterns: ["*"]}
