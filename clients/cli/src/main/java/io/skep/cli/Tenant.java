package io.skep.cli;

import picocli.CommandLine.Option;

/// The option that selects a command's tenant.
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
