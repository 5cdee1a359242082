package io.skep.cli.definition;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.ProcessDefinition;
import io.skep.cli.argument.Tenant;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Keyboard;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "delete-process",
    description = {
      "Deletes all versions of a process, or one. Their ended instances stay in the history.",
      "Deletes nothing while one of them has running instances. A call activity that calls a deleted process gets an incident. To delete only unused old versions, use 'skep process delete-versions'."
    })
public final class DeleteProcess implements Keyboard.User, Runnable {
  @Parameters(paramLabel = "PROCESS", description = "Process ID")
  private String process;

  @Option(names = "--version", paramLabel = "N", description = "Delete only this version")
  private @Nullable Integer version;

  @Option(names = "--dry-run", description = "Show what would happen, without changing anything")
  private boolean isDryRun;

  @Option(
      names = {"--yes", "-y"},
      description = "Skip the confirmation; required without a terminal")
  private boolean yes;

  @Mixin private Tenant tenant;
  @Mixin private Server server;
  @Mixin private Output output;

  private Keyboard keyboard = Keyboard.ofProcess();

  @Override
  public void use(Keyboard keyboard) {
    this.keyboard = keyboard;
  }

  @Override
  public void run() {
    var versions = ProcessVersions.read(process, tenant.id(), server);
    List<ProcessDefinition> selected = versions.all().stream().filter(this::isSelected).toList();
    if (selected.isEmpty())
      throw new Problem(
          "There is no such version to delete. 'skep process show %s' lists the versions"
              .formatted(Table.printable(process)));
    if (!output.isJson()) versions.print(selected, server, output);
    if (selected.stream().anyMatch(each -> versions.runningIn(each) > 0))
      throw new Problem(
          "Instances are still running, so nothing was deleted. Cancel or migrate them first");
    String what =
        "%d version%s of %s"
            .formatted(selected.size(), selected.size() == 1 ? "" : "s", Table.printable(process));
    if (!isDryRun) {
      if (!yes) confirm("Delete " + what);
      delete(selected);
    }
    ObjectNode answer = Json.object().put("isDryRun", isDryRun);
    answer.set("items", Json.array(selected));
    if (!output.tookJson(answer)) output.say("%s %s", isDryRun ? "Would delete" : "Deleted", what);
  }

  private boolean isSelected(ProcessDefinition each) {
    boolean isDeleted = each.state().equals("DELETED") || each.state().equals("DRAINING");
    return !isDeleted && (version == null || each.version() == version.intValue());
  }

  private void confirm(String question) {
    if (!keyboard.isAttended())
      throw new Problem.Misuse(question + "? Add --yes to confirm. Nothing was changed");
    keyboard.confirm(question);
  }

  /// Oldest first, so that no old version becomes the default in between.
  private void delete(List<ProcessDefinition> selected) {
    ObjectNode body = Json.object().put("rejectIfRunning", true);
    for (int deleted = 0; deleted < selected.size(); deleted++) {
      ProcessDefinition each = selected.get(deleted);
      try {
        server.post("/resources/%s/deletion".formatted(each.processDefinitionKey()), body);
      } catch (Problem e) {
        throw new Problem(
            "Deleted %d of %d versions, and stopped at version %d: %s"
                .formatted(deleted, selected.size(), each.version(), e.getMessage()),
            e);
      }
    }
  }
}
