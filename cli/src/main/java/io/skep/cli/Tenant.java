package io.skep.cli;

import picocli.CommandLine.Option;

/// Whose things a command is about.
final class Tenant {
  @Option(
      names = "--tenant",
      paramLabel = "ID",
      description = "Whose it is, where tenants are kept apart: <default>")
  private String id = "<default>";

  String id() {
    return id;
  }
}
