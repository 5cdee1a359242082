package io.skep.cli.definition;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.DecisionInstance;
import io.skep.api.model.DecisionInstancePage;
import io.skep.cli.argument.ScopeFilter;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.Comparator;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "decisions",
    description =
        "Lists decision evaluations with their matched rules, newest first, or shows one.")
public final class Decisions implements Runnable {

  @Option(names = "--decision", paramLabel = "ID", description = "Filter by decision ID")
  private @Nullable String decision;

  @Option(names = "--evaluation", paramLabel = "KEY", description = "Key of the evaluation to show")
  private @Nullable String evaluation;

  @Option(names = "--tenant", paramLabel = "ID", description = "Filter by tenant ID")
  private @Nullable String tenant;

  @Option(names = "--instance", paramLabel = "KEY", description = "Filter by process instance key")
  private @Nullable Long instance;

  @Option(names = "--failed", description = "Show only failed evaluations")
  private boolean failed;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of results (default: 50)")
  private int limit = 50;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (evaluation != null && !isKey(evaluation))
      throw new Problem.Misuse(
          "'%s' is not the key of an evaluation. 'skep decision list' lists them"
              .formatted(evaluation));
    if (evaluation != null) show(evaluation);
    else list();
  }

  private static boolean isKey(String word) {
    return word.matches("\\d+(-\\d+)?");
  }

  private void list() {
    var answer =
        new Search("decision-instances")
            .where("decisionDefinitionId", ScopeFilter.given("--decision", decision))
            .where("tenantId", ScopeFilter.given("--tenant", tenant))
            .where("processInstanceKey", instance == null ? null : instance.toString())
            .where("state", failed ? "FAILED" : null)
            .newestFirst("evaluationDate")
            .limit(limit)
            .ask(server, DecisionInstancePage::new);
    var table = new Table("KEY", "DECISION", "VERSION", "TIME", "INSTANCE", "RULES", "RESULT");
    for (var item : answer.items()) {
      addDetails(item);
      var rules = new StringJoiner(", ");
      item.matchedRules().forEach(rule -> rules.add(String.valueOf(rule.ruleIndex())));
      String failure = item.evaluationFailure();
      table.row(
          item.decisionEvaluationInstanceKey(),
          item.decisionDefinitionId(),
          item.decisionDefinitionVersion(),
          Output.time(item.evaluationDate()),
          item.processInstanceKey().matches("[1-9]\\d*") ? item.processInstanceKey() : "",
          rules.toString(),
          failure.isEmpty() ? item.result() : "failed: " + failure);
    }
    output.page(answer, answer.page(), table, "No matching evaluations");
  }

  /// With all decisions that were evaluated together, each after those that it requires.
  private void show(String key) {
    var found =
        new Search("decision-instances")
            .where("decisionEvaluationKey", key.split("-", 2)[0])
            .all(server, DecisionInstance::new);
    if (found.isEmpty())
      throw new Problem(
          "No evaluation has the key %s. 'skep decision list' lists them".formatted(key));
    var items = found.stream().sorted(Comparator.comparingInt(Decisions::number)).toList();
    ObjectNode answer = Json.object().set("items", Json.array(items));
    items.forEach(this::addDetails);
    if (!output.tookJson(answer)) items.forEach(item -> DecisionReport.of(item, output));
  }

  private static int number(DecisionInstance item) {
    String key = item.decisionEvaluationInstanceKey();
    return Integer.parseInt(key.substring(key.indexOf('-') + 1));
  }

  /// A search leaves out inputs and rules.
  private void addDetails(DecisionInstance item) {
    String path = "/decision-instances/" + item.decisionEvaluationInstanceKey();
    try {
      if (server.get(path) instanceof ObjectNode details)
        ((ObjectNode) item.json()).setAll(details);
    } catch (Problem.Refusal e) {
      // It may have expired since the search.
      if (!e.isNotFound()) throw e;
    }
  }
}
