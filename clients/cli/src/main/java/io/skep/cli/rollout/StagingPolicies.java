package io.skep.cli.rollout;

import io.skep.api.Json;
import io.skep.api.model.StagingPolicy;
import io.skep.api.model.StagingPolicyList;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// The commands for the policies that stage the plain deployments of a process.
public final class StagingPolicies {
  private StagingPolicies() {}

  @Command(
      name = "list-policies",
      description = "Lists the processes whose plain deployments are staged.")
  public static final class ListAll implements Runnable {
    @Mixin private TenantFilter tenant;
    @Mixin private Server server;
    @Mixin private Output output;

    @Override
    public void run() {
      var answer = new StagingPolicyList(server.get("/staging-policies" + tenant.query()));
      if (output.tookJson(answer)) return;
      var table = new Table("PROCESS");
      for (StagingPolicy each : answer.items()) table.row(each.processDefinitionId());
      TenantFilter.addColumn(table, answer.items().stream().map(StagingPolicy::tenantId).toList());
      output.table(table, "No staging policies. Run 'skep release add-policy PROCESS'");
    }
  }

  @Command(
      name = "add-policy",
      description = {
        "Stages every changed deployment that contains a process as a release, from any client. The process must be deployed.",
        "An application that deploys its files at startup then starts as usual, and 'skep release list' shows its release."
      })
  public static final class Add implements Runnable {
    @Mixin private ProcessArgument process;
    @Mixin private ChangingServer server;
    @Mixin private Output output;

    @Override
    public void run() {
      ProcessName name = process.name();
      if (!output.tookJson(server.put(name.policyPath(), Json.object())))
        output.say("Changed deployments with %s are now staged as releases", name.id());
    }
  }

  @Command(
      name = "remove-policy",
      description =
          "Removes the staging policy of a process. The releases that it has staged stay staged.")
  public static final class Remove implements Runnable {
    @Mixin private ProcessArgument process;
    @Mixin private ChangingServer server;
    @Mixin private Output output;

    @Override
    public void run() {
      ProcessName name = process.name();
      if (!output.tookJson(server.delete(name.policyPath())))
        output.say("Process %s has no staging policy any more", name.id());
    }
  }
}
