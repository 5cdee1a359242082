package io.skep.cli.argument;

import picocli.CommandLine.Option;

/// The option that selects a command's tenant.
public final class Tenant {
  @Option(
      names = "--tenant",
      paramLabel = "ID",
      description = "Whose it is, where tenants are kept apart: <default>")
  private String id = "<default>";

  public String id() {
    return id;
  }
}
