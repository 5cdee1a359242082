version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /examples/camunda7-app, /examples/process-test]
    schedule:
      interval: weekly
    groups:
      minor:
        update-types: [minor, patch]
    ignore:
      # adapters-raft replaces classes of Ratis. docs/internals/ratis.md describes an update.
      - dependency-name: org.apache.ratis:*
      # The tests use old clients on purpose, and a newer artifact may have another licence.
      - dependency-name: io.camunda:*
  - package-ecosystem: npm
    directories: [/clients/console, /packaging/site, /testing/connectors, /testing/kubernetes, /testing/e2e/node, /testing/benchmarks/peers/node, /.ci/camunda7-clients-sources]
    schedule:
      interval: weekly
    groups:
      minor:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule:
      interval: monthly
