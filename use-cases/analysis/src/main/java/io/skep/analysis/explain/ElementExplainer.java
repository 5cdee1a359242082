package io.skep.analysis.explain;

import static java.util.Objects.requireNonNull;

import io.skep.analysis.explain.Slot.Phase;
import io.skep.analysis.past.ElementRun;
import io.skep.analysis.past.Past;
import io.skep.analysis.replay.PastEvaluations;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.IncidentErrorType;
import io.skep.domain.view.value.JobListenerEventType;
import io.skep.port.in.query.InstanceExplanations.Cause;
import io.skep.port.in.query.InstanceExplanations.Evaluated;
import io.skep.port.in.query.InstanceExplanations.ExplainedElement;
import io.skep.port.in.query.InstanceExplanations.Input;
import io.skep.port.in.query.InstanceExplanations.InputState;
import io.skep.port.in.query.InstanceExplanations.Outcome;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Explains one element instance. It evaluates each expression with the values that the engine gave
/// it, or else with those of its phase in the [Timeline].
final class ElementExplainer {
  /// The incidents after which the engine evaluates expressions again.
  private static final Set<IncidentErrorType> OF_EXPRESSIONS =
      Set.of(
          IncidentErrorType.IO_MAPPING_ERROR,
          IncidentErrorType.CONDITION_ERROR,
          IncidentErrorType.EXTRACT_VALUE_ERROR,
          IncidentErrorType.CALLED_ELEMENT_ERROR,
          IncidentErrorType.CALLED_DECISION_ERROR,
          IncidentErrorType.DECISION_EVALUATION_ERROR,
          IncidentErrorType.FORM_NOT_FOUND,
          IncidentErrorType.RESOURCE_NOT_FOUND);

  private final InstanceView view;
  private final PastScope.Budget values;
  private final ProcessReader language;
  private final PastEvaluations engine;
  private final ElementRun run;
  private final List<Hit> incidents;

  /// Those of [#OF_EXPRESSIONS].
  private final List<Hit> failures;

  private final @Nullable Moment end;

  /// The incident of an expression at which the element stands.
  private final @Nullable Moment stop;

  ElementExplainer(
      InstanceView view,
      PastScope.Budget values,
      ProcessReader language,
      PastEvaluations engine,
      ElementRun run) {
    this.engine = engine;
    this.view = view;
    this.values = values;
    this.language = language;
    this.run = run;
    incidents = view.past().incidentsOf(run);
    failures =
        incidents.stream()
            .filter(each -> OF_EXPRESSIONS.contains(IncidentCauses.typeOf(each)))
            .toList();
    end = view.timeline().end(run);
    boolean isStopped = !failures.isEmpty() && Past.isActive(failures.getLast());
    stop = isStopped ? view.timeline().at(failures.getLast().id()) : null;
  }

  /// The expressions of an element; none if its model is gone.
  static List<Slot> slotsOf(Models models, ElementRun run) {
    ProcessModel model = models.of(run);
    Element element = models.elementOf(run);
    return model == null || element == null
        ? List.of()
        : Slots.of(model, models.namesOf(run, model), element, models.loopOf(run));
  }

  ExplainedElement explain() {
    var notes = new ArrayList<String>();
    List<Finding> findings = List.of();
    List<Input> inputs = List.of();
    boolean canRetry = false;
    ProcessModel model = view.models().of(run);
    if (model == null)
      notes.add("The model is no longer in the history, so its expressions are unknown.");
    else if (!mayRead(model))
      notes.add(
          "Expressions are part of the model, which requires the permission READ_PROCESS_DEFINITION.");
    else {
      var mapped = new MappedInputs(view, values, run);
      findings = evaluateAll(mapped);
      if (!run.hasEnded()) inputs = keptInputs(mapped);
      canRetry = !run.hasEnded() && mapped.areRepeatable() && !isEnding() && !hasStartedContent();
    }
    if (!findings.isEmpty()) addCaveats(notes);
    var causes = new ArrayList<Cause>();
    for (Hit incident : incidents)
      if (Past.isActive(incident)) causes.add(new IncidentCauses(view, run, findings).of(incident));
    return new ExplainedElement(
        run.key(),
        run.elementId(),
        view.models().titleOf(run),
        causes,
        findings.stream().map(Finding::evaluated).toList(),
        notes,
        inputs,
        canRetry);
  }

  /// The mapped variables that a plain retry leaves as they are.
  private List<Input> keptInputs(MappedInputs mapped) {
    var kept = new ArrayList<Input>();
    // A failed start repeats the mappings, which then read their own earlier results.
    if (!isEnding())
      for (Input each : mapped.compare())
        if (stop == null || each.changedSources().stream().anyMatch(mapped::sets)) kept.add(each);
    if (incidents.stream().noneMatch(Past::isActive)) return kept;
    for (ElementRun scope : view.past().scopesOf(run)) {
      if (scope.key() == run.key()) continue;
      for (Input each : new MappedInputs(view, values, scope).compare())
        if (each.state() == InputState.SOURCE_CHANGED) kept.add(each);
    }
    return kept;
  }

  /// Whether the element has done its work, and stands at an output mapping or an end listener.
  private boolean isEnding() {
    for (Hit incident : incidents) {
      if (!Past.isActive(incident)) continue;
      if (isOfOutput(incident)) return true;
      Long jobKey = IncidentFields.JOB_KEY.of(incident);
      if (jobKey == null
          || IncidentCauses.typeOf(incident) != IncidentErrorType.EXECUTION_LISTENER_NO_RETRIES)
        continue;
      Hit job = view.reader().find(Entity.JOB, jobKey);
      if (job != null && JobFields.LISTENER_EVENT_TYPE.of(job) == JobListenerEventType.END)
        return true;
    }
    return false;
  }

  /// Whether it is a sub-process or a call activity that is past its start.
  private boolean hasStartedContent() {
    Element element = view.models().elementOf(run);
    return (element instanceof Container || element instanceof CallActivity)
        && stop == null
        && incidents.stream()
            .filter(Past::isActive)
            .map(IncidentCauses::typeOf)
            .noneMatch(IncidentErrorType.EXECUTION_LISTENER_NO_RETRIES::equals);
  }

  private boolean mayRead(ProcessModel model) {
    return view.reader()
        .scope()
        .grants()
        .reach(ResourceType.PROCESS_DEFINITION, PermissionType.READ_PROCESS_DEFINITION)
        .has(model.bpmnProcessId());
  }

  private List<Finding> evaluateAll(MappedInputs mapped) {
    var scopes = new EnumMap<Phase, PastScope>(Phase.class);
    var all = new ArrayList<Finding>();
    Phase failedIn = null;
    for (Slot slot : slotsOf(view.models(), run)) {
      boolean isBlocked =
          failedIn != null
              && (slot.mapping() != null || (stop != null && slot.phase() != failedIn));
      PastEvaluations.Seen seen = engine.of(run.key(), evaluatedFor(slot));
      if (!slot.isStatic() && (isBlocked || (seen == null && !isReached(slot.phase())))) {
        Evaluated skipped =
            slot.skipped("Not evaluated: the element has not reached this expression.");
        all.add(new Finding(slot, skipped, null));
        continue;
      }
      PastScope scope = scopes.computeIfAbsent(slot.phase(), this::scopeOf);
      Evaluated evaluated = scope.evaluate(slot, seen);
      boolean isFirstFailure = failedIn == null && evaluated.outcome() == Outcome.FAILED;
      if (isFirstFailure && (stop != null || slot.mapping() != null)) failedIn = slot.phase();
      var mistyped = isFirstFailure && stop != null ? scope.mistyped(slot, evaluated) : null;
      all.add(new Finding(slot, mapped.checked(slot, evaluated), mistyped));
    }
    return all;
  }

  /// The engine evaluates the mappings of one direction together.
  private Expression evaluatedFor(Slot slot) {
    if (slot.mapping() == null) return slot.expression();
    var node = requireNonNull(view.models().elementOf(run)).node();
    return requireNonNull(slot.phase() == Phase.INPUT ? node.inputs() : node.outputs());
  }

  private boolean isReached(Phase phase) {
    if (phase.compareTo(Phase.OUTPUT) < 0 || run.isCompleted()) return true;
    if (stop == null) return false;
    IncidentErrorType type = IncidentCauses.typeOf(failures.getLast());
    return type == IncidentErrorType.IO_MAPPING_ERROR
        || (type == IncidentErrorType.EXTRACT_VALUE_ERROR && phase == Phase.END);
  }

  private PastScope scopeOf(Phase phase) {
    Moment last = stop != null ? stop : end;
    Moment start = view.timeline().at(run.key());
    boolean isAtStart = phase.compareTo(Phase.START) <= 0 && !wasStartRetried();
    Moment at = isAtStart ? start : last;
    Predicate<VariableVersion> counts =
        value -> {
          if (phase == Phase.INPUT && isMapped(value)) return false;
          if (at == null || value.since().isBefore(at)) return true;
          if (!value.since().equals(at)) return false;
          // What an element sets at its end is its result, which only later phases can read.
          if (!at.equals(end) || phase == Phase.END) return true;
          return phase == Phase.OUTPUT && value.scopeKey() == run.key();
        };
    long timeMs = at == null ? view.timeline().lastMs() : at.timeMs();
    var scope =
        new PastScope(
            values, view.timeline().visible(run, counts), timeMs, view.features().of(run, at));
    MultiInstance loop = view.models().loopOf(run);
    if (phase == Phase.END
        && loop != null
        && loop.completion() != null
        && at != null
        && engine.of(run.key(), loop.completion()) == null) provideCounts(scope, loop, at);
    return scope;
  }

  private boolean wasRetried() {
    return failures.size() > (stop == null ? 0 : 1);
  }

  /// The retry of an output mapping does not repeat what the element evaluated at its start.
  private boolean wasStartRetried() {
    return failures.stream().anyMatch(each -> !Past.isActive(each) && !isOfOutput(each));
  }

  /// Input mappings create their variables when they succeed, so a later failure is not theirs.
  private boolean isOfOutput(Hit failure) {
    if (IncidentCauses.typeOf(failure) != IncidentErrorType.IO_MAPPING_ERROR) return false;
    Element element = view.models().elementOf(run);
    if (element == null || element.node().outputs() == null) return false;
    return element.node().inputs() == null
        || view.timeline().visible(run, this::isMapped).values().stream()
            .anyMatch(each -> each.variable().key() < failure.id());
  }

  private boolean isMapped(VariableVersion value) {
    return value.scopeKey() == run.key()
        && view.models().isInput(run, value.name())
        && !view.models().isOfLoop(run, value.name());
  }

  /// What the completion condition of a multi-instance can read besides variables.
  private void provideCounts(PastScope scope, MultiInstance loop, Moment at) {
    ElementRun body = view.past().run(run.scopeKey());
    int active = 0;
    int completed = 0;
    int terminated = 0;
    for (ElementRun each : view.past().runs().values()) {
      if (each.scopeKey() != body.key() || at.isBefore(view.timeline().at(each.key()))) continue;
      Moment ended = view.timeline().end(each);
      if (each.key() == run.key()) completed++;
      else if (ended == null || at.isBefore(ended)) active++;
      else if (each.isCompleted()) completed++;
      else terminated++;
    }
    scope.provide("numberOfActiveInstances", active);
    scope.provide("numberOfCompletedInstances", completed);
    scope.provide("numberOfTerminatedInstances", terminated);
    scope.provide(
        "numberOfInstances",
        loop.sequential() ? sizeOf(loop, body) : active + completed + terminated);
  }

  /// 0 if the collection is masked.
  private int sizeOf(MultiInstance loop, ElementRun body) {
    Expression count = language.readExpression("=count(" + loop.items().text() + "\n)");
    var slot = new Slot(Phase.START, "", count, Expected.NUMBER, "", null);
    Evaluated size =
        new ElementExplainer(view, values, language, engine, body)
            .scopeOf(Phase.START)
            .evaluate(slot, null);
    return size.outcome() == Outcome.EVALUATED
        ? Integer.parseInt(requireNonNull(size.result()))
        : 0;
  }

  private void addCaveats(List<String> notes) {
    if (engine.isKnown()) {
      if (wasRetried())
        notes.add("The element was retried. These are the values of its latest attempt.");
      return;
    }
    notes.add(
        "Skep could not reproduce the instance from recorded inputs, so it has inferred these values from the order of the steps.");
    Past history = view.past();
    if (wasRetried() && !wasStartRetried())
      notes.add("The output mappings were retried. They show the values of the latest attempt.");
    else if (wasRetried())
      notes.add(
          stop != null
              ? "The element was retried. These are the values at its latest incident."
              : "The element was retried. These are its latest values, which may have changed after the retry.");
    long definitionKey = history.process().definitionKey();
    if (history.runs().values().stream().anyMatch(each -> each.definitionKey() != definitionKey))
      notes.add(
          "The instance was migrated. An element that was active then shows the expressions of the new version.");
    if (ProcessInstanceFields.IMPORT_SOURCE.of(history.instance()) != null || run.startMs() == 0)
      notes.add(
          "The history does not go back to the start of the instance, so earlier values may have differed.");
    if (history.isPartial())
      notes.add("The instance is very large, so values are matched to this element by time alone.");
    MultiInstance loop = view.models().loopOf(run);
    if (loop != null
        && loop.completion() != null
        && loop.completion().paths().stream()
            .anyMatch(path -> path.getFirst().equals(loop.results())))
      notes.add("The history has only the latest value of the output collection.");
  }
}
