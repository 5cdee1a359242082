package io.skep.analysis.run;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.analysis.replay.Draft;
import io.skep.analysis.replay.DraftModels;
import io.skep.analysis.replay.ScenarioVariables;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.analysis.scenario.InheritedRules;
import io.skep.analysis.scenario.Response;
import io.skep.analysis.scenario.Scenario;
import io.skep.analysis.scenario.ScenarioRun;
import io.skep.analysis.scenario.Step;
import io.skep.analysis.scenario.Target;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.decision.DecisionEvent.DecisionEvaluated;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.QueryRejectedException;
import io.skep.port.in.draft.DraftRuns;
import io.skep.port.in.draft.DraftRuns.Misfit;
import io.skep.port.in.draft.DraftRuns.Script;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One run of a script as a scenario without expectations. Closing it gives its memory back.
final class ScriptRun implements AutoCloseable {
  /// A tenth of what `skep test` allows, because every further step repeats the whole run.
  private static final int MAX_EVENTS = 100_000;

  private final Scenario scenario;
  private final DraftModels models;
  private final Draft.Part room;
  private final ScenarioRun run;

  /// The IDs of the processes and decision requirements graphs that have run.
  private final Set<String> usedModelIds = new HashSet<>();

  private int events;
  private String lastElementId = "";

  ScriptRun(Scenario scenario, DraftModels models, Draft draft) {
    this.scenario = scenario;
    this.models = models;
    room = draft.part();
    run = new ScenarioRun(scenario, models, models.files(), models.names());
    run.sandbox().limitMemory(room);
  }

  /// @param steps how many steps of the script to include
  static Scenario scenarioOf(Script script, int steps, DraftModels models) {
    List<String> at = script.startEventId().isEmpty() ? List.of() : List.of(script.startEventId());
    return new Scenario(
        requireNonNullElse(script.scenarioName(), script.processId()),
        0,
        new Scenario.Start(
            script.processId(), script.variables(), at, "", script.timeMs(), script.formFields()),
        ScenarioVariables.environment(models.clusterVariables(), false),
        script.steps().stream().limit(steps).map(ScriptRun::stepOf).toList(),
        List.of());
  }

  private static Step stepOf(DraftRuns.Step step) {
    var target = new Target(step.target(), JsonObject.empty(), step.index());
    JsonObject variables = step.variables();
    return switch (step.action()) {
      case COMPLETE ->
          new Step.Work(
              0,
              target,
              JsonObject.empty(),
              new Response.Complete(variables, null),
              step.formFields());
      case FAIL -> work(target, new Response.Fail("The job failed in a test", 0, 0, variables));
      case THROW ->
          work(target, new Response.Throw(requireNonNull(step.argument()), "", variables));
      case PUBLISH -> new Step.Publish(0, step.target(), step.argument(), variables, null);
      case BROADCAST -> new Step.Broadcast(0, step.target(), variables);
      case FIRE -> new Step.Fire(0, target);
      case SET ->
          step.target().isEmpty()
              ? new Step.SetVariables(0, null, variables, true)
              : new Step.SetVariables(0, target, variables, false);
      case RETRY -> new Step.Retry(0, target);
      case ACTIVATE -> new Step.Activate(0, target, activityOf(step), false);
      case CHOOSE ->
          work(
              target,
              new Response.Complete(
                  JsonObject.empty(), new JobResult(activityOf(step), false, false)));
      case FINISH ->
          work(target, new Response.Complete(variables, new JobResult(List.of(), true, false)));
    };
  }

  private static Step work(Target target, Response response) {
    return new Step.Work(0, target, JsonObject.empty(), response);
  }

  private static List<Activity> activityOf(DraftRuns.Step step) {
    return List.of(new Activity(requireNonNull(step.argument()), step.variables()));
  }

  /// Starts the instance and takes the steps.
  ///
  /// @return the step that failed, and may have changed the sandbox; `null` if none did
  /// @throws QueryRejectedException if the instance cannot start, or the run does not end
  @Nullable Misfit play() {
    return play(_ -> {});
  }

  /// @param listener gets the events of the run
  @Nullable Misfit play(Consumer<Event> listener) {
    if (!run.start(listener.andThen(this::count)))
      throw invalid(run.failures().getFirst().message());
    for (int i = 0; i < scenario.steps().size(); i++) {
      Step step = scenario.steps().get(i);
      // A scenario may broadcast a signal without effect, but here the draft must have changed.
      if (step instanceof Step.Broadcast(_, String name, _) && !awaits(name))
        return new Misfit(
            i, "Expected an instance to wait for the signal '%s', but none does".formatted(name));
      if (!run.take(step)) return new Misfit(i, run.failures().getFirst().message());
    }
    return null;
  }

  private boolean awaits(String signal) {
    return sandbox().signalSubscriptions().stream()
        .anyMatch(one -> one.start().signalName().equals(signal));
  }

  private void count(Event event) {
    if (event instanceof ElementActivating entered) {
      lastElementId = entered.place().element().id();
      usedModelIds.add(entered.place().definition().bpmnProcessId());
    }
    if (event instanceof DecisionEvaluated decided)
      usedModelIds.add(decided.result().requirements().id());
    if (++events > MAX_EVENTS)
      throw invalid(
          String.format(
              Locale.ROOT,
              "Expected the run to wait or end within %,d events, but it continued at '%s'. The process may have an endless loop",
              MAX_EVENTS,
              lastElementId));
  }

  static QueryRejectedException invalid(String message) {
    return new QueryRejectedException(Rejection.Reason.INVALID_ARGUMENT, message);
  }

  /// Of the models that [#play] has used.
  List<InheritedRules> inheritedRules() {
    return models.inheritedRules().stream()
        .filter(each -> usedModelIds.contains(each.modelId()))
        .toList();
  }

  Scenario scenario() {
    return scenario;
  }

  ScenarioRun run() {
    return run;
  }

  Sandbox sandbox() {
    return run.sandbox();
  }

  @Override
  public void close() {
    room.close();
  }
}
