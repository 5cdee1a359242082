package io.skep.analysis.scenario;

import static io.skep.domain.engine.Tenants.DEFAULT;
import static java.util.stream.Collectors.toSet;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.analysis.scenario.ScenarioResult.Failure;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.operation.restart.OriginalStart;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.timer.StartTimer;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.process.timer.TimerCommand.PauseStartTimers;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Runs one scenario in a sandbox of its own.
public final class ScenarioRun {
  /// The end of the year 9999, which is the last date that a timer can have.
  private static final long MAX_TIME_MS = 253_402_300_799_999L;

  private static final long SEED = 1;

  /// Suggests a name in place of a mistyped one.
  @FunctionalInterface
  public interface Hints {
    /// Returns a sentence with a leading space, or an empty text.
    String of(String typed, Collection<String> known);
  }

  private final Scenario scenario;
  private final Hints hints;
  private final Mocks models;
  private final Sandbox sandbox;
  private final Observations seen = new Observations();
  private final Workers workers;
  private final Checks checks;
  private final List<Failure> failures = new ArrayList<>();

  /// The names of the jobs that the remaining steps handle.
  private Set<String> reserved = Set.of();

  /// @param reader should be a [io.skep.analysis.sandbox.ParsedModels] that all runs share
  /// @param files everything to deploy
  public ScenarioRun(Scenario scenario, ProcessReader reader, List<Resource> files, Hints hints) {
    this.scenario = scenario;
    this.hints = hints;
    models = new Mocks(reader, files, scenario.environment());
    sandbox = new Sandbox(models, scenario.start().timeMs(), SEED);
    workers = new Workers(sandbox, scenario.environment(), this::process);
    checks = new Checks(sandbox, seen, new ModelIds(models.processes(), hints));
  }

  /// Runs the whole scenario. Unless it expects incidents, it fails if one remains at the end.
  public ScenarioResult run() {
    List<Step> steps = scenario.steps();
    reserve(steps);
    start(_ -> {});
    for (int i = 0; i < steps.size() && failures.isEmpty(); i++) {
      reserve(steps.subList(i + 1, steps.size()));
      take(steps.get(i));
    }
    var last = new ArrayList<>(scenario.checks());
    if (last.stream().noneMatch(Check.HasIncidents.class::isInstance))
      last.add(new Check.HasIncidents(scenario.line(), List.of()));
    if (failures.isEmpty()) failures.addAll(checks.failuresOf(last));
    List<String> situation = failures.isEmpty() ? List.of() : situation();
    return new ScenarioResult(scenario, List.copyOf(failures), situation, seen.visits());
  }

  /// An unused worker or mock is no failure, because the scenarios of a file share them. But if its
  /// name looks mistyped, it may explain one.
  private List<String> situation() {
    var lines = new ArrayList<>(checks.situation(failures));
    Set<String> offered = workers.offeredNames();
    for (String name : scenario.environment().workers().keySet())
      if (!offered.contains(name)) addTypo("worker", name, offered, lines);
    List<String> processIds = models.processes().stream().map(ProcessModel::bpmnProcessId).toList();
    for (String id : scenario.environment().processes().keySet())
      if (!offered.contains(id)) addTypo("mock", id, processIds, lines);
    for (String id : models.unusedDecisions()) addTypo("mock", id, models.decisionIds(), lines);
    return List.copyOf(lines);
  }

  private void addTypo(String kind, String name, Collection<String> known, List<String> lines) {
    Scenario.Environment environment = scenario.environment();
    // Similar names are intended if the scenario has both.
    List<String> others =
        known.stream()
            .filter(
                each ->
                    !environment.workers().containsKey(each)
                        && !environment.decisions().containsKey(each))
            .toList();
    String hint = hints.of(name, others);
    if (!hint.isEmpty()) lines.add("The %s '%s' was not used.%s".formatted(kind, name, hint));
  }

  private void reserve(List<Step> remaining) {
    if (scenario.environment().workers().isEmpty() && scenario.environment().processes().isEmpty())
      return;
    reserved =
        remaining.stream()
            .filter(Step.Work.class::isInstance)
            .map(step -> ((Step.Work) step).target().name())
            .collect(toSet());
  }

  /// Only deploys the models and starts the instance, for a caller that chooses the steps.
  ///
  /// @param listener gets the events of the whole run
  /// @return whether that succeeded
  public boolean start(Consumer<Event> listener) {
    sandbox.onEvent(listener.andThen(seen::add));
    return attempt(
        scenario.line(),
        () -> {
          deploy();
          process(creation(scenario.start()));
        });
  }

  /// Takes one step after [#start].
  ///
  /// @return whether all steps have succeeded
  public boolean take(Step step) {
    return attempt(step.line(), () -> apply(step));
  }

  /// The sandbox of this run, for reading.
  public Sandbox sandbox() {
    return sandbox;
  }

  /// The IDs of the elements that the tested instance has entered so far, in order.
  public List<String> path() {
    return List.copyOf(seen.path());
  }

  /// Whether a check holds now.
  public boolean satisfies(Check check) {
    return checks.failuresOf(List.of(check)).isEmpty();
  }

  private boolean attempt(int line, Runnable action) {
    try {
      action.run();
      if (failures.isEmpty()) settle();
    } catch (StepFailure | Sandbox.LimitExceeded e) {
      failures.add(new Failure(line, String.valueOf(e.getMessage())));
    }
    return failures.isEmpty();
  }

  /// Runs the workers, and the timers that are already due.
  private void settle() {
    workers.run(reserved);
    if (!scenario.environment().hasManualTimers()) passTimeUntil(sandbox.nowMs());
  }

  private void deploy() {
    String processId = scenario.start().processId();
    List<String> known = models.processes().stream().map(ProcessModel::bpmnProcessId).toList();
    if (!known.contains(processId))
      throw new StepFailure(
          "Expected a model of the process '%s', but there is none.%s"
              .formatted(processId, hints.of(processId, known)));
    process(new DeployResources(models.files(), DEFAULT));
    // Otherwise, passing time would start further instances.
    for (StartTimer timer : List.copyOf(sandbox.state().startTimers().all()))
      sandbox.process(new PauseStartTimers(timer.definition().bpmnProcessId(), DEFAULT, false));
    JsonObject variables = scenario.environment().clusterVariables();
    for (int i = 0; i < variables.size(); i++)
      process(new CreateClusterVariable(variables.name(i), variables.value(i), ""));
  }

  private Command creation(Scenario.Start start) {
    ProcessDefinition definition = sandbox.state().processes().latest(start.processId(), DEFAULT);
    ProcessModel model = definition.model();
    List<String> at = start.elementIds();
    List<String> startEvents =
        model.elements().stream()
            .filter(each -> each.type() == ElementType.START_EVENT && each.node().scope() == 0)
            .map(Element::id)
            .toList();
    int none = model.root().startEvent();
    if (none >= 0 && at.equals(List.of(model.element(none).id()))) at = List.of();
    if (at.isEmpty() && none < 0) {
      if (startEvents.size() != 1)
        throw new StepFailure(
            "Expected 'startAt' with one of the start events %s, but it is missing"
                .formatted(Checks.quoted(startEvents)));
      at = startEvents;
    }
    if (at.size() != 1 || !startEvents.contains(at.getFirst()))
      return new CreateProcessInstance(start.processId(), -1, -1, start.variables(), null, DEFAULT)
          .with(at, new InstanceDetails(List.of(), start.businessId(), List.of()));
    // A restart is the only command that enters any kind of start event, in one process only.
    var event = new OriginalStart(at.getFirst(), definition.key(), "", start.variables());
    return new RestartProcessInstance(
        1,
        DEFAULT,
        start.processId(),
        -1,
        definition.key(),
        JsonObject.empty(),
        List.of(),
        List.of(),
        start.businessId(),
        event,
        true);
  }

  private void apply(Step step) {
    switch (step) {
      case Step.Work work -> work(work);
      case Step.Publish message -> publish(message);
      case Step.Broadcast(_, String name, var variables) ->
          process(new BroadcastSignal(name, variables, DEFAULT));
      case Step.Wait(_, long durationMs) ->
          waitUntil(sandbox.nowMs() + Math.min(durationMs, MAX_TIME_MS));
      case Step.WaitUntil(_, long timeMs) -> waitUntil(timeMs);
      case Step.Fire(_, Target event) ->
          process(new FireTimer(find("a timer", event, Waiting.timers(sandbox)).key()));
      case Step.SetVariables(_, Target scope, var variables) ->
          process(
              new SetVariables(scope == null ? activeInstance() : element(scope), variables, true));
      case Step.Retry(_, Target element) ->
          retry(find("an incident", element, Waiting.incidents(sandbox)).key());
      case Step.Assign(_, Target task, String assignee) -> {
        long key = find("a user task", task, Waiting.work(sandbox)).key();
        process(new AssignUserTask(key, assignee, true, ""));
      }
      case Step.Activate(_, Target subProcess, var activities, boolean cancelsRemaining) ->
          process(new ActivateActivities(element(subProcess), activities, cancelsRemaining));
      case Step.Cancel _ -> process(new CancelProcessInstance(activeInstance()));
      case Step.Expect(_, var expected) -> failures.addAll(checks.failuresOf(expected));
    }
  }

  private void work(Step.Work step) {
    Waiting work = find("a job or user task", step.target(), Waiting.work(sandbox));
    List<String> differences =
        JsonDifferences.of(step.input(), sandbox.variables(work.elementInstanceKey()));
    if (!differences.isEmpty())
      throw new StepFailure(
          Checks.withLines("Expected other input for '%s':".formatted(work.name()), differences));
    workers.respond(work, step.response());
  }

  private void publish(Step.Publish step) {
    List<ProcessSubscription.Start> open =
        sandbox.messageSubscriptions().stream().map(ProcessSubscription::start).toList();
    List<String> keys =
        open.stream()
            .filter(subscription -> subscription.messageName().equals(step.name()))
            .map(ProcessSubscription.Start::correlationKey)
            .toList();
    String key = step.correlationKey();
    if (key == null) key = keys.isEmpty() ? "" : keys.getFirst();
    Long timeToLiveMs = step.timeToLiveMs();
    if (timeToLiveMs == null && keys.isEmpty()) {
      List<String> names = open.stream().map(ProcessSubscription.Start::messageName).toList();
      throw new StepFailure(
          "Expected an instance to wait for the message '%s', but none does.%s To buffer a message, give it a 'timeToLive'"
              .formatted(step.name(), hints.of(step.name(), names)));
    }
    if (timeToLiveMs == null && !keys.contains(key))
      throw new StepFailure(
          "Expected an instance to wait for the message '%s' with the correlation key '%s', but the key is %s"
              .formatted(step.name(), key, Checks.quoted(keys)));
    long ms = timeToLiveMs == null ? 0 : timeToLiveMs;
    process(new PublishMessage(step.name(), key, ms, "", step.variables(), DEFAULT));
  }

  private void retry(long incidentKey) {
    long jobKey = sandbox.state().incidents().get(incidentKey).created().jobKey();
    Job job = sandbox.state().jobs().get(jobKey);
    if (job != null && job.retries() <= 0) process(new UpdateJobRetries(jobKey, 1));
    process(new ResolveIncident(incidentKey));
  }

  private void waitUntil(long timeMs) {
    if (timeMs < sandbox.nowMs() || timeMs > MAX_TIME_MS)
      throw new StepFailure(
          "Expected to wait until a time between %s and the year 9999, but got %s"
              .formatted(Instant.ofEpochMilli(sandbox.nowMs()), Instant.ofEpochMilli(timeMs)));
    if (scenario.environment().hasManualTimers()) sandbox.skipTo(timeMs);
    else passTimeUntil(timeMs);
  }

  /// Workers respond after each timer, as they would in the meantime.
  private void passTimeUntil(long timeMs) {
    while (sandbox.nextDueAtMs() <= timeMs) {
      sandbox.advanceTo(sandbox.nextDueAtMs());
      workers.run(reserved);
    }
    sandbox.skipTo(timeMs);
  }

  private long activeInstance() {
    if (sandbox.isActive(seen.instanceKey())) return seen.instanceKey();
    throw new StepFailure("Expected the instance to be active, but it is " + seen.state().word());
  }

  private long element(Target target) {
    return find("an active element", target, Waiting.elements(sandbox)).key();
  }

  private Waiting find(String what, Target target, List<Waiting> all) {
    int matches = 0;
    for (Waiting each : all) {
      if (!each.names().contains(target.name())) continue;
      boolean fits =
          target.where().isEmpty()
              || JsonDifferences.of(target.where(), sandbox.variables(each.elementInstanceKey()))
                  .isEmpty();
      if (fits && ++matches == target.index()) return each;
    }
    String wanted =
        "%s for '%s'%s"
            .formatted(
                what, target.name(), target.where().isEmpty() ? "" : " where " + target.where());
    if (matches > 0)
      throw new StepFailure(
          "Expected %s at index %d, but found only %d".formatted(wanted, target.index(), matches));
    List<String> names = all.stream().flatMap(each -> each.names().stream()).toList();
    String hint = names.contains(target.name()) ? "" : hints.of(target.name(), names);
    throw new StepFailure(
        "Expected %s, but there is none%s".formatted(wanted, hint.isEmpty() ? "" : "." + hint));
  }

  private void process(Command command) {
    if (sandbox.process(command) instanceof Rejection rejection)
      throw new StepFailure(rejection.message());
  }
}
