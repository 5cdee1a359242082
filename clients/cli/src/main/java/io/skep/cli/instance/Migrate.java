package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ProblemCode;
import io.skep.api.Search;
import io.skep.api.model.BatchDryRun;
import io.skep.api.model.DryRun;
import io.skep.api.model.ProcessDefinition;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.Workers;
import io.skep.cli.batch.Action;
import io.skep.cli.batch.Change;
import io.skep.cli.batch.MappingHint;
import io.skep.cli.batch.StuckJobs;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "migrate",
    description = {
      "Migrates instances to another version or process. Elements with the same ID are mapped automatically.",
      "A filter requires --process and --version, and covers one tenant, <default> unless you set --tenant. With --dry-run, the exit code is 1 if any instance would be rejected."
    })
public final class Migrate implements Runnable {
  @Mixin private Change change;

  @Option(
      names = "--to-process",
      paramLabel = "ID",
      description = "Target process ID (default: the same process)")
  private @Nullable String toProcess;

  @Option(
      names = "--to-version",
      paramLabel = "N",
      description = "Target version (default: the latest)")
  private @Nullable Long toVersion;

  @Option(
      names = {"--map", "-m"},
      paramLabel = "SOURCE=TARGET",
      description =
          "Map a source element or sequence flow to a target. SOURCE= removes the mapping, which restarts a timer")
  private List<String> mapped = List.of();

  @Option(names = StuckJobs.OPTION, description = StuckJobs.OPTION_TEXT)
  private boolean recreatesJobs;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    Map<String, String> mappings = MigrationPlan.parse(mapped);
    if (change.isBatch() && !isOfOneVersion())
      throw new Problem.Misuse(
          "Add --version, and --process without *, because a mapping applies to one version");
    @SuppressWarnings("NullAway") // A batch has a process.
    Model source =
        change.isBatch()
            ? new Model(definition(change.process(), change.version(), change.tenant()))
            : new Model(
                new ProcessInstance(server.get("/process-instances/" + change.key(server))));
    ProcessDefinition target =
        definition(toProcess == null ? source.id() : toProcess, toVersion, source.tenant());
    ObjectNode plan =
        MigrationPlan.of(
            new MigrationPlan.Version(source.key(), source.id()),
            new MigrationPlan.Version(target.processDefinitionKey(), target.processDefinitionId()),
            mappings,
            server);
    warnOfOtherRules(source, target);
    String how =
        " to %s, version %s"
            .formatted(Table.printable(target.processDefinitionId()), target.version());
    ObjectNode body = change.isBatch() ? change.batch().set("migrationPlan", plan) : plan;
    try {
      if (recreatesJobs) stuckJobs(body).recreateIn(plan);
      else if (!change.isDryRun()) warnOfStuckJobs(body);
      change.send(Action.MIGRATE, body, how, server, output);
    } catch (Problem.Refusal e) {
      if (!e.hasCode(ProblemCode.UNMAPPED_ELEMENT)) throw e;
      throw new Problem("%s%n%s".formatted(e.getMessage(), MappingHint.TEXT), e);
    }
  }

  private StuckJobs stuckJobs(ObjectNode body) {
    String path =
        "/process-instances/%smigration/dry-run"
            .formatted(change.isBatch() ? "" : change.key(server) + "/");
    JsonNode answer = server.post(path, body);
    return new StuckJobs(
        change.isBatch()
            ? new BatchDryRun(answer).outdatedJobs()
            : new DryRun(answer).outdatedJobs());
  }

  private void warnOfStuckJobs(ObjectNode body) {
    try {
      // A dry run of a batch costs about as much as the batch.
      if (change.isBatch() && !hasJobsWithoutWorker()) return;
      StuckJobs stuck = stuckJobs(body);
      if (stuck.exist())
        output.warn(
            "Warning: the migration keeps %s, although the target defines another type. To replace them, migrate with %s"
                .formatted(stuck.describe(), StuckJobs.OPTION));
    } catch (Problem.Refusal _) {
      // The migration reports its own rejection, and does not need the right to list workers.
    }
  }

  private boolean hasJobsWithoutWorker() {
    return new Workers(server.get("/workers"))
        .items().stream()
            .anyMatch(
                type ->
                    !type.isAskedFor() && type.backlog() + type.active() + type.incidents() > 0);
  }

  private void warnOfOtherRules(Model source, ProcessDefinition target) {
    var own =
        new Search("process-definitions")
            .where("processDefinitionKey", source.key())
            .first(server, ProcessDefinition::new);
    if (own != null && !own.rules().equals(target.rules()))
      output.warn(
          "Warning: the target has the rules of release %s instead of %s, so the same expressions and mappings can give other results"
              .formatted(target.rules(), own.rules()));
  }

  private boolean isOfOneVersion() {
    return change.version() != null && change.batch().at("/filter/processDefinitionId").isTextual();
  }

  /// Finds a version of a process; the default version if it is `null`.
  private ProcessDefinition definition(String id, @Nullable Long version, String tenant) {
    Search search =
        new Search("process-definitions")
            .where("processDefinitionId", id)
            .where("tenantId", tenant);
    if (version != null) search.whereNumber("version", version);
    else search.where("isLatestVersion", true);
    var found = search.first(server, ProcessDefinition::new);
    if (found != null) return found;
    throw new Problem(
        "Found no %sprocess '%s'. 'skep process list --all-versions' lists them"
            .formatted(version == null ? "" : "version " + version + " of ", id));
  }

  /// A version of a process.
  private record Model(String key, String id, String tenant) {
    Model(ProcessDefinition version) {
      this(version.processDefinitionKey(), version.processDefinitionId(), version.tenantId());
    }

    Model(ProcessInstance instance) {
      this(instance.processDefinitionKey(), instance.processDefinitionId(), instance.tenantId());
    }
  }
}
