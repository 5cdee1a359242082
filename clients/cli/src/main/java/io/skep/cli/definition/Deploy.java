package io.skep.cli.definition;

import io.skep.api.Multipart;
import io.skep.api.model.Deployed;
import io.skep.api.model.Deployment;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import io.skep.cli.rollout.Staging;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "deploy",
    description = {
      "Deploys processes, decisions and forms in one atomic deployment.",
      "In a directory, skips hidden files and those in target, node_modules and Gradle's build. Marks unchanged files, and prints warnings.",
      "The exit code is 1 if a release or a staging policy keeps the files from becoming the default. The message names the command that overrides it."
    })
public final class Deploy implements Runnable {
  @Mixin private DeploymentFiles files;

  @Option(
      names = "--staged",
      description =
          "Create versions that get no instances until you roll them out or promote them; unlike with 'skep release stage', a plain deployment can release them")
  private boolean isStaged;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    Multipart upload = files.read();
    if (isStaged) upload.text("staged", "true");
    Deployment answer = files.send("/deployments", upload, server);
    if (!output.tookJson(answer) && !answer.hasRelease()) print(answer);
    DeploymentFiles.warn(answer, output);
    // It was ignored or staged instead, and the message names the command that overrides that.
    if (answer.hasRelease()) throw new Problem(answer.release().message());
    if (isStaged) new Staging(server, output).report(answer);
  }

  private void print(Deployment answer) {
    var table = new Table("DEPLOYED", "VERSION", "KEY", "");
    for (var one : answer.deployments()) addRow(table, one, answer);
    output.table(table);
  }

  private static void addRow(Table table, Deployed one, Deployment answer) {
    List<String> unchanged = answer.unchangedKeys();
    String mark = answer.isStaged() ? "staged" : "";
    var process = one.processDefinition();
    var decision = one.decisionDefinition();
    var form = one.form();
    var file = one.resource();
    Row row =
        (id, version, key) ->
            table.row(id, version, key, unchanged.contains(key) ? "unchanged" : mark);
    if (one.hasProcessDefinition())
      row.add(
          process.processDefinitionId(),
          process.processDefinitionVersion(),
          process.processDefinitionKey());
    if (one.hasDecisionDefinition())
      row.add(
          decision.decisionDefinitionId(), decision.version(), decision.decisionDefinitionKey());
    if (one.hasForm()) row.add(form.formId(), form.version(), form.formKey());
    if (one.hasResource()) row.add(file.resourceId(), file.version(), file.resourceKey());
  }

  private interface Row {
    void add(String id, long version, String key);
  }
}
