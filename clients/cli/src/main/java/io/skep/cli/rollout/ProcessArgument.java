package io.skep.cli.rollout;

import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.argument.Tenant;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The arguments that name one process.
public final class ProcessArgument {
  @Parameters(paramLabel = "PROCESS", description = "Process ID")
  private String id = "";

  @Mixin private Tenant tenant;

  ProcessName name() {
    return new ProcessName(
        InstanceFilter.filled("PROCESS", id), InstanceFilter.filled("--tenant", tenant.id()));
  }
}
