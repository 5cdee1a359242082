package io.skep.analysis.explain;

import io.skep.analysis.replay.PastEvaluations.Seen;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.analysis.scenario.ModelNames;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.decision.DecisionEvent.DecisionEvaluated;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.EvaluatedDecision;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ExpressionObserver;
import io.skep.domain.expression.StaticText;
import io.skep.domain.json.Json;
import io.skep.port.in.draft.DraftRuns.EvaluationWarning;
import io.skep.port.in.query.InstanceExplanations.Cause;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Watches a sandbox, to explain its incidents and to collect the warnings of its evaluations.
public final class RunExplainer implements ExpressionObserver {
  private static final int MAX_WARNINGS = 20;

  /// Later incidents get only the sentence of their type.
  private static final int MAX_CAUSES = 200;

  /// Of the values that recent evaluations have read.
  private static final long MAX_KEPT_BYTES = 2 << 20;

  private static final int ENTRY_BYTES = 200;
  private static final Pattern BARE_WORD = Pattern.compile("\\p{L}[\\p{L}\\d_]*");

  private record Entry(Expression expression, long scopeKey, Seen seen, long bytes) {}

  private record OfCell(String expression, String warning) {}

  private final Sandbox sandbox;
  private final ModelNames names;
  private final RunCauses explainer;
  private final ArrayDeque<Entry> recent = new ArrayDeque<>();
  private final Map<Long, Cause> causes = new HashMap<>();

  /// With the key of the element instance that gave each first; 0 for a decision.
  private final Map<EvaluationWarning, Long> warnings = new LinkedHashMap<>();

  private final List<OfCell> ofDecision = new ArrayList<>();
  private Map<String, byte @Nullable []> variables = new HashMap<>();
  private List<Long> draws = new ArrayList<>();
  private long keptBytes;
  private @Nullable EvaluatedDecision failedDecision;

  /// Pass it to [Sandbox#observe], and the sandbox's events to [#onEvent].
  ///
  /// @param room limits the evaluations that it repeats
  public RunExplainer(Sandbox sandbox, ModelNames names, Sandbox.Room room) {
    this.sandbox = sandbox;
    this.names = names;
    explainer = new RunCauses(sandbox, names, room);
  }

  /// Takes an event, after its turn.
  public void onEvent(Event event) {
    if (event instanceof DecisionEvaluated(var result, _, _))
      failedDecision =
          result.isFailure() && !result.evaluated().isEmpty() ? result.evaluated().getLast() : null;
    if (!(event instanceof IncidentCreated incident)) return;
    if (causes.size() < MAX_CAUSES) {
      Place place = incident.place();
      Cause cause = explainer.of(incident, expression -> seen(expression, place), failedDecision);
      causes.put(incident.key(), cause);
      if (cause.coversMessage()) warnings.values().removeIf(key -> key == place.key());
    }
    failedDecision = null;
  }

  private @Nullable Seen seen(Expression expression, Place place) {
    for (Entry entry : recent.reversed())
      if (entry.expression.equals(expression)
          && (entry.scopeKey == place.key() || entry.scopeKey == place.scopeKey()))
        return entry.seen;
    return null;
  }

  /// Why an incident of the run was raised.
  public Cause causeOf(IncidentCreated incident) {
    Cause known = causes.get(incident.key());
    return known != null ? known : explainer.of(incident, _ -> null, null);
  }

  /// The first 20 different ones that no incident explains.
  public List<EvaluationWarning> warnings() {
    return List.copyOf(warnings.keySet());
  }

  @Override
  public void onVariable(String name, byte @Nullable [] value) {
    if (!variables.containsKey(name)) variables.put(name, value);
  }

  @Override
  public long random(long drawn) {
    draws.add(drawn);
    return drawn;
  }

  @Override
  public void onResult(Expression expression, long scopeKey, Evaluation result) {
    if (expression instanceof StaticText) return;
    long bytes = ENTRY_BYTES + (long) ENTRY_BYTES * draws.size();
    for (byte[] value : variables.values()) bytes += value == null ? 0 : value.length;
    keptBytes += bytes;
    while (keptBytes > MAX_KEPT_BYTES && !recent.isEmpty()) keptBytes -= recent.remove().bytes;
    recent.add(new Entry(expression, scopeKey, new Seen(variables, sandbox.nowMs(), draws), bytes));
    forgetReads();

    ElementInstance scope = sandbox.state().elements().get(scopeKey);
    if (scope == null || result.warnings().isEmpty()) return;
    Node node = scope.element().node();
    boolean isMapping = expression.equals(node.inputs()) || expression.equals(node.outputs());
    String subject = names.label(scope.definition().bpmnProcessId(), node.id());
    for (String warning : PastScope.wordsOf(result.warnings()))
      add(subject, isMapping ? "" : expression.text(), warning, "", scopeKey);
  }

  @Override
  public void onWarnings(String expression, List<String> all) {
    for (String warning : PastScope.wordsOf(all)) {
      var one = new OfCell(expression.strip(), warning);
      if (ofDecision.size() < MAX_WARNINGS && !ofDecision.contains(one)) ofDecision.add(one);
    }
  }

  @Override
  public void onResult(DecisionOutcome result) {
    forgetReads();
    List<EvaluatedDecision> all = result.evaluated();
    String subject = all.isEmpty() ? "Decision" : nameOf(all.getLast());
    boolean hasNullOutput =
        all.stream()
            .flatMap(decision -> decision.matchedRules().stream())
            .flatMap(rule -> rule.outputs().stream())
            .anyMatch(output -> Arrays.equals(output.value(), Json.nullValue()));
    for (OfCell one : ofDecision) {
      String advice =
          hasNullOutput && BARE_WORD.matcher(one.expression).matches()
              ? ". For a text, write \"%s\" with quotes".formatted(one.expression)
              : "";
      add(subject, one.expression, one.warning, advice, 0);
    }
    ofDecision.clear();
  }

  private static String nameOf(EvaluatedDecision decision) {
    return decision.name() == null || decision.name().isBlank() ? decision.id() : decision.name();
  }

  private void add(String subject, String expression, String warning, String advice, long key) {
    if (warnings.size() >= MAX_WARNINGS) return;
    String message = warning + advice;
    warnings.putIfAbsent(
        new EvaluationWarning(subject, Reads.abbreviated(expression.strip()), message), key);
  }

  private void forgetReads() {
    variables = new HashMap<>();
    draws = new ArrayList<>();
  }
}
