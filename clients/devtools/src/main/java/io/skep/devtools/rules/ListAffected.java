package io.skep.devtools.rules;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.cli.argument.ScopeFilter;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import io.skep.devtools.ModelCommand;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.RuleEffect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `skep process list-affected`. It downloads the files and examines them itself, which keeps that
/// work away from the cluster.
@Command(
    name = "list-affected",
    description = {
      "Lists the deployed versions of processes and decisions that have earlier model rules, and the places where that affects a result.",
      "For a version with the rules of 0.5, it also lists the mappings whose results differ from 0.4. Default versions come first, then those with running instances."
    })
public final class ListAffected implements ModelCommand, Runnable {
  private static final Comparator<EarlierVersion> ORDER =
      Comparator.comparing((EarlierVersion each) -> !each.isDefault())
          .thenComparing(each -> each.runningInstances() == 0)
          .thenComparing(EarlierVersion::isDecision)
          .thenComparing(EarlierVersion::id)
          .thenComparing(EarlierVersion::tenantId)
          .thenComparingLong(each -> -each.version());

  private record Affected(EarlierVersion version, List<RuleEffect> places) {}

  @Option(
      names = "--process",
      paramLabel = "ID",
      description = "Filter by process ID; * matches any text")
  private @Nullable String process;

  @Option(
      names = "--decision",
      paramLabel = "ID",
      description = "Filter by decision ID; * matches any text")
  private @Nullable String decision;

  @Option(names = "--tenant", paramLabel = "ID", description = "Filter by tenant ID")
  private @Nullable String tenant;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of versions (default: 50)")
  private int limit = 50;

  @Mixin private Server server;
  @Mixin private Output output;

  private @Nullable ProcessReader reader;
  private final Map<String, List<RuleEffect>> byFile = new HashMap<>();

  @Override
  public void use(ProcessReader reader) {
    this.reader = reader;
  }

  @Override
  public void run() {
    if (limit < 1) throw new Problem.Misuse("Use --limit of 1 or more, not " + limit);
    List<EarlierVersion> versions = versions();
    var found = new ArrayList<Affected>();
    int examined = 0;
    while (examined < versions.size() && found.size() < limit) {
      EarlierVersion version = versions.get(examined++);
      List<RuleEffect> places = places(version);
      if (!places.isEmpty()) found.add(new Affected(version, places));
    }
    if (versions.isEmpty()) output.none("No matching version has earlier rules");
    if (output.tookJson(json(found, versions.size(), examined)) || versions.isEmpty()) return;
    print(found);
    output.say("Affected: %d of %d versions with earlier rules", found.size(), examined);
    if (examined < versions.size())
      output.say("Not examined: %d; --limit shows more", versions.size() - examined);
  }

  private List<EarlierVersion> versions() {
    Search processes = search("process", process);
    Search decisions = search("decision", decision);
    var all = new ArrayList<EarlierVersion>();
    try {
      if (process != null || decision == null)
        all.addAll(EarlierVersion.processes(processes, server));
      if (decision != null || process == null)
        all.addAll(EarlierVersion.decisions(decisions, server));
    } catch (Problem.Refusal e) {
      if (!e.isInvalid()) throw e;
      throw new Problem(e.getMessage() + "\nThis command needs a gateway of 0.6 or later", e);
    }
    all.sort(ORDER);
    return all;
  }

  private Search search(String kind, @Nullable String id) {
    return new Search(kind + "-definitions")
        .where(kind + "DefinitionId", ScopeFilter.given("--" + kind, id))
        .where("tenantId", ScopeFilter.given("--tenant", tenant));
  }

  /// The upgrade to 0.5 changed the mappings of deployed versions, so those count for them too.
  private List<RuleEffect> places(EarlierVersion version) {
    return byFile.computeIfAbsent(version.fileKey(), _ -> examine(version)).stream()
        .filter(each -> each.definitionId().equals(version.id()))
        .filter(
            each ->
                each.differs(version.rules(), ModelRules.CURRENT)
                    || each.feature() == Feature.MAPPINGS_AS_ONE_CONTEXT)
        .toList();
  }

  private List<RuleEffect> examine(EarlierVersion version) {
    String name = version.isDecision() ? "deployed.dmn" : "deployed.bpmn";
    var file = new Resource(name, server.file(version.filePath()));
    return Objects.requireNonNull(reader)
        .ruleEffects(file, ModelRules.RELEASE_0_4, ModelRules.CURRENT);
  }

  private void print(List<Affected> all) {
    for (Affected each : all) {
      EarlierVersion version = each.version;
      long running = version.runningInstances();
      output.say(
          "%s %s, version %d%s%s: rules of %s%s",
          version.isDecision() ? "Decision" : "Process",
          Table.whole(version.id()),
          version.version(),
          version.isDefault() ? " (default)" : "",
          version.tenantId().equals("<default>") ? "" : ", tenant " + version.tenantId(),
          version.rules().release(),
          version.isDecision()
              ? ""
              : ", %d running instance%s".formatted(running, running == 1 ? "" : "s"));
      for (RuleEffect place : each.places)
        output.lines(2, (version.isDecision() ? "" : place.elementId() + ": ") + place.text());
    }
  }

  private static ObjectNode json(List<Affected> all, int versions, int examined) {
    ObjectNode root = Json.object();
    ArrayNode items = root.putArray("items");
    for (Affected each : all) {
      EarlierVersion version = each.version;
      Long running = version.isDecision() ? null : Long.valueOf(version.runningInstances());
      ArrayNode places =
          items
              .addObject()
              .put("kind", version.isDecision() ? "DECISION" : "PROCESS")
              .put("id", version.id())
              .put("version", version.version())
              .put("key", version.key())
              .put("tenantId", version.tenantId())
              .put("rules", version.rules().release())
              .put("isDefault", version.isDefault())
              .put("runningInstances", running)
              .putArray("places");
      for (RuleEffect place : each.places)
        places
            .addObject()
            .put("elementId", place.elementId())
            .put("changedIn", ModelRules.ofLogic(place.feature().sinceLogic()).release())
            .put("isWrong", place.isWrongUnder(version.rules()))
            .put("message", place.text());
    }
    return root.put("examined", examined).put("notExamined", versions - examined);
  }
}
