package io.skep.devtools.versions;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.DeployedFile;
import io.skep.cli.argument.ScopeFilter;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Keyboard;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import io.skep.devtools.ModelCommand;
import io.skep.domain.expression.ProcessReader;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `skep process delete-versions`.
@Command(
    name = "delete-versions",
    description = {
      "Deletes the old versions of processes. Their ended instances stay in the history.",
      "A version stays if it is the default, staged, rolled back or in a rollout, is the one that a promoted release has replaced, has running instances, or is called by a remaining version with the binding type deployment or versionTag. You must be allowed to read all processes that may call it, and their instances."
    })
public final class DeleteVersions implements ModelCommand, Keyboard.User, Runnable {
  @Option(
      names = "--keep",
      paramLabel = "N",
      required = true,
      description =
          "Number of the newest versions of each process that stay, besides staged and rolled-back ones")
  private int keep;

  @Option(
      names = "--process",
      paramLabel = "ID",
      description = "Filter by process ID; * matches any text")
  private @Nullable String process;

  @Option(names = "--tenant", paramLabel = "ID", description = "Filter by tenant ID")
  private @Nullable String tenant;

  @Option(names = "--all", description = "Select all processes")
  private boolean all;

  @Option(names = "--dry-run", description = "Show what would happen, without changing anything")
  private boolean isDryRun;

  @Option(
      names = {"--yes", "-y"},
      description = "Skip the confirmation; required without a terminal")
  private boolean yes;

  @Mixin private Server server;
  @Mixin private Output output;

  private @Nullable ProcessReader reader;
  private Keyboard keyboard = Keyboard.ofProcess();

  @Override
  public void use(ProcessReader reader) {
    this.reader = reader;
  }

  @Override
  public void use(Keyboard keyboard) {
    this.keyboard = keyboard;
  }

  @Override
  public void run() {
    if (keep < 1) throw new Problem.Misuse("Use --keep of 1 or more, not " + keep);
    if (all == (process != null || tenant != null))
      throw new Problem.Misuse("Use either a filter such as --process ID, or --all");
    var calls = new BoundCalls(server, requireNonNull(reader));
    var old = new OldVersions(selection(), keep, calls, server);
    List<DeployedFile> unused = old.unused();
    if (!output.isJson()) print(old);
    if (!isDryRun && !unused.isEmpty()) {
      if (!yes) confirm(unused, calls);
      delete(unused);
    }
    if (output.tookJson(json(old)) || old.all().isEmpty()) return;
    output.say(
        "%s %d of %d old versions",
        isDryRun ? "Would delete" : "Deleted", unused.size(), old.all().size());
  }

  private Search selection() {
    return OldVersions.search()
        .where("resourceId", ScopeFilter.given("--process", process))
        .where("tenantId", ScopeFilter.given("--tenant", tenant));
  }

  private void confirm(List<DeployedFile> unused, BoundCalls calls) {
    String question = "Delete %d version%s".formatted(unused.size(), unused.size() == 1 ? "" : "s");
    if (!keyboard.isAttended())
      throw new Problem.Misuse(question + "? Add --yes to confirm. Nothing was changed");
    keyboard.confirm(question);
    // While the question was open, a rollback may have made one of them the default.
    if (!keysOf(new OldVersions(selection(), keep, calls, server).unused())
        .containsAll(keysOf(unused)))
      throw new Problem("A version is in use again. Nothing was changed. Run the command again");
  }

  private static List<String> keysOf(List<DeployedFile> versions) {
    return versions.stream().map(DeployedFile::resourceKey).toList();
  }

  /// Stops at the first failure, because the version that stays may call those after it.
  private void delete(List<DeployedFile> versions) {
    ObjectNode body = Json.object().put("rejectIfRunning", true);
    for (int deleted = 0; deleted < versions.size(); deleted++) {
      DeployedFile version = versions.get(deleted);
      try {
        server.post("/resources/%s/deletion".formatted(version.resourceKey()), body);
      } catch (Problem e) {
        throw new Problem(
            "Deleted %d of %d versions, and stopped at version %d of %s: %s"
                .formatted(
                    deleted,
                    versions.size(),
                    version.version(),
                    Table.whole(version.resourceId()),
                    e.getMessage()),
            e);
      }
    }
  }

  private void print(OldVersions old) {
    List<DeployedFile> versions = old.all();
    var table = new Table("PROCESS", "VERSION", "KEY", "ACTION");
    for (DeployedFile each : versions) {
      String reason = old.reasonToStay(each);
      table.wholeRow(
          each.resourceId(),
          each.version(),
          each.resourceKey(),
          reason.isEmpty() ? "delete" : "keep: " + reason);
    }
    if (versions.stream().anyMatch(each -> !each.tenantId().equals("<default>")))
      table.optionalColumn("TENANT", versions.stream().map(DeployedFile::tenantId).toList());
    output.table(table, "No matching process has older versions than the newest " + keep);
  }

  private ObjectNode json(OldVersions old) {
    ObjectNode root = Json.object().put("isDryRun", isDryRun);
    ArrayNode items = root.putArray("items");
    for (DeployedFile each : old.all()) {
      String reason = old.reasonToStay(each);
      items
          .addObject()
          .put("processDefinitionId", each.resourceId())
          .put("version", each.version())
          .put("processDefinitionKey", each.resourceKey())
          .put("tenantId", each.tenantId())
          .put("action", reason.isEmpty() ? "DELETE" : "KEEP")
          .put("reason", reason.isEmpty() ? null : reason);
    }
    return root;
  }
}
