package io.skep.cli.argument;

import picocli.CommandLine.Option;

/// The option that selects a command's tenant.
public final class Tenant {
  @Option(
      names = "--tenant",
      paramLabel = "ID",
      description = "Tenant ID, if multi-tenancy is enabled (default: <default>)")
  private String id = "<default>";

  public String id() {
    return id;
  }
}
