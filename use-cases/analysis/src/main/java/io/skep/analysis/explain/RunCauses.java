package io.skep.analysis.explain;

import static java.util.Objects.requireNonNull;

import io.skep.analysis.explain.ExpressionCauses.Diagnosis;
import io.skep.analysis.explain.Slot.Phase;
import io.skep.analysis.replay.PastEvaluations.Seen;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.analysis.scenario.ModelNames;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.expression.EvaluatedDecision;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.value.IncidentErrorType;
import io.skep.port.in.query.InstanceExplanations.Cause;
import io.skep.port.in.query.InstanceExplanations.Evaluated;
import io.skep.port.in.query.InstanceExplanations.Fact;
import io.skep.port.in.query.InstanceExplanations.Outcome;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Words the incidents of a sandbox as [IncidentCauses] words those of the history.
final class RunCauses implements PastScope.Budget {
  /// About a second for all incidents of a run.
  private static final long MAX_STEPS = 10_000_000;

  private final Sandbox sandbox;
  private final ModelNames models;
  private final Sandbox.Room room;
  private long steps;

  RunCauses(Sandbox sandbox, ModelNames models, Sandbox.Room room) {
    this.sandbox = sandbox;
    this.models = models;
    this.room = room;
  }

  /// @param seen what the engine last gave an expression of the element; `null` if nothing
  /// @param failed the decision whose evaluation has raised the incident
  Cause of(
      IncidentCreated incident,
      Function<Expression, @Nullable Seen> seen,
      @Nullable EvaluatedDecision failed) {
    Place place = incident.place();
    ProcessModel model = place.definition().model();
    var names = new ElementNames(model, () -> models.descriptionOf(model.bpmnProcessId()));
    List<Finding> findings = findings(place, names, seen);
    List<Finding> computed = findings.stream().filter(Finding::isComputed).toList();
    var expressions = new ExpressionCauses(place.element(), computed);
    IncidentErrorType type = IncidentErrorType.of(incident.type());
    Diagnosis diagnosis =
        switch (type) {
          case CONDITION_ERROR ->
              computed.isEmpty() ? null : expressions.ofConditions(names.phrase(place.element()));
          case IO_MAPPING_ERROR, EXTRACT_VALUE_ERROR -> expressions.ofFailure();
          default -> null;
        };
    if (diagnosis == null) {
      var facts = new ArrayList<Fact>();
      Job job = sandbox.state().jobs().get(incident.jobKey());
      if (job != null) IncidentCauses.add(facts, "Job type", job.type());
      for (Finding each : findings)
        if (each.slot().label().equals(IncidentCauses.subjectOf(type)))
          IncidentCauses.add(facts, each.slot().label(), each.evaluated().result());
      if (failed != null) {
        IncidentCauses.add(facts, "Decision", failed.id());
        for (EvaluatedDecision.Input input : failed.inputs())
          IncidentCauses.add(facts, ("Input " + input.name()).strip(), Reads.text(input.value()));
      }
      expressions.addFaultyInputs(facts);
      if (job == null) expressions.addExpressions(facts);
      diagnosis = new Diagnosis(IncidentCauses.sentenceOf(type), facts, List.of(), false);
    }
    return new Cause(
        incident.key(),
        type,
        diagnosis.text(),
        diagnosis.facts().stream().distinct().limit(IncidentCauses.MAX_FACTS).toList(),
        diagnosis.flowIds(),
        diagnosis.coversMessage());
  }

  private List<Finding> findings(
      Place place, ElementNames names, Function<Expression, @Nullable Seen> seenOf) {
    ProcessModel model = place.definition().model();
    Element element = place.element();
    MultiInstance loop =
        !(element instanceof MultiInstance)
                && model.find(element.id()) instanceof MultiInstance around
            ? around
            : null;
    var scopes = new EnumMap<Phase, PastScope>(Phase.class);
    var all = new ArrayList<Finding>();
    boolean hasFailed = false;
    for (Slot slot : Slots.of(model, names, element, loop)) {
      // The engine evaluates the mappings of one direction together.
      Expression mappings =
          slot.phase() == Phase.INPUT ? element.node().inputs() : element.node().outputs();
      Seen seen =
          seenOf.apply(slot.mapping() == null ? slot.expression() : requireNonNull(mappings));
      if (!slot.isStatic() && (seen == null || (hasFailed && slot.mapping() != null))) continue;
      PastScope scope = scopes.computeIfAbsent(slot.phase(), _ -> scopeOf(place));
      Evaluated evaluated = scope.evaluate(slot, seen);
      boolean isFirstFailure = !hasFailed && evaluated.outcome() == Outcome.FAILED;
      hasFailed |= isFirstFailure;
      all.add(
          new Finding(slot, evaluated, isFirstFailure ? scope.mistyped(slot, evaluated) : null));
    }
    return all;
  }

  private PastScope scopeOf(Place place) {
    ModelRules own = place.definition().deployed().rules();
    ModelRules rules = own == null ? ModelRules.CURRENT : own;
    var scope =
        new PastScope(
            this, Map.of(), sandbox.nowMs(), new PastFeatures.Logic(Engine.LOGIC_VERSION, rules));
    JsonObject visible = sandbox.variables(place.key());
    scope.mention(IntStream.range(0, visible.size()).mapToObj(visible::name).toList());
    return scope;
  }

  /// The user has entered all values of a run.
  @Override
  public boolean isMasked(String name) {
    return false;
  }

  @Override
  public boolean admit() {
    return !isSpent();
  }

  @Override
  public boolean isSpent() {
    return steps > MAX_STEPS;
  }

  @Override
  public HeapLimits limits() {
    return room.limits();
  }

  @Override
  public void worked(long more) {
    steps += more;
  }

  /// A sandbox has no history: the observed evaluations supply the values.
  @Override
  public byte @Nullable [] of(VariableVersion version) {
    return null;
  }

  /// Only needed where the engine has not read it.
  @Override
  public byte[] about() {
    return JsonObject.empty().text();
  }
}
