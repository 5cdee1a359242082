package io.skep.analysis.scenario;

import static io.skep.domain.engine.Tenants.DEFAULT;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.analysis.scenario.Check.InstanceState;
import io.skep.analysis.scenario.Observations.Instance;
import io.skep.analysis.scenario.ScenarioResult.Failure;
import io.skep.analysis.scenario.ScenarioResult.Visit;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.operation.restart.OriginalStart;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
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
import io.skep.domain.expression.SyntaxMessages;
import io.skep.domain.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/// Runs one scenario in a sandbox of its own.
public final class ScenarioRun {
  /// The end of the year 9999, which is the last date that a timer can have.
  private static final long MAX_TIME_MS = 253_402_300_799_999L;

  private static final long SEED = 1;

  /// How long Camunda's assertions wait by default, while timers fire.
  private static final long TEST_CASE_PATIENCE_MS = 10_000;

  /// Suggests a name in place of a mistyped one.
  @FunctionalInterface
  public interface Hints {
    /// Returns a sentence with a leading space, or an empty text.
    String of(String typed, Collection<String> known);
  }

  private final Scenario scenario;
  private final ModelNames names;
  private final Stubs stubs;
  private final Targets targets;
  private final Mocks models;
  private final Sandbox sandbox;
  private final Observations seen = new Observations();
  private final Workers workers;
  private final Checks checks;
  private final List<Failure> failures = new ArrayList<>();

  /// The names of the jobs that the remaining steps handle.
  private final Set<String> reserved = new HashSet<>();

  /// A run whose scenario and messages have element IDs only.
  public ScenarioRun(Scenario scenario, ProcessReader reader, List<Resource> files, Hints hints) {
    this(scenario, reader, files, new ModelNames(reader, files, _ -> null, hints));
  }

  /// @param reader should be a [io.skep.analysis.sandbox.ParsedModels] that all runs share
  /// @param files everything to deploy
  /// @param names of these files
  public ScenarioRun(
      Scenario scenario, ProcessReader reader, List<Resource> files, ModelNames names) {
    this.scenario = scenario;
    this.names = names;
    stubs = new Stubs(scenario.environment(), names, scenario.start().processId());
    models = new Mocks(reader, files, scenario.environment());
    sandbox = new Sandbox(models, scenario.start().timeMs(), SEED);
    workers =
        new Workers(
            sandbox,
            stubs.environment(),
            this::process,
            work -> work.label(names),
            scenario.isTestCase());
    checks = new Checks(sandbox, seen, names, scenario.environment().processes().keySet());
    targets = new Targets(sandbox, names, scenario.start().processId());
  }

  /// Runs the whole scenario. Unless it expects incidents, it fails if one remains at the end.
  public ScenarioResult run() {
    List<Step> steps = scenario.steps();
    for (String problem : stubs.mistakes()) failures.add(new Failure(scenario.line(), problem));
    if (failures.isEmpty() && reserve(steps)) start(_ -> {});
    for (int i = 0; i < steps.size() && failures.isEmpty(); i++)
      if (reserve(steps.subList(i + 1, steps.size()))) take(steps.get(i));
    var last = new ArrayList<>(scenario.checks());
    if (!scenario.isTestCase() && last.stream().noneMatch(Check.HasIncidents.class::isInstance))
      last.add(new Check.HasIncidents(scenario.line(), List.of()));
    if (failures.isEmpty()) failures.addAll(checks.failuresOf(last));
    List<String> situation = failures.isEmpty() ? List.of() : situation();
    return new ScenarioResult(
        scenario, List.copyOf(failures), situation, seen.visits(), stubs.uses(workers, models));
  }

  private List<String> situation() {
    var lines = new ArrayList<>(checks.situation(failures));
    for (String label : workers.heldBack(reserved))
      lines.add("No worker has responded to '%s', because a later step names it".formatted(label));
    return lines;
  }

  /// Returns whether all steps name their jobs unambiguously.
  private boolean reserve(List<Step> remaining) {
    if (scenario.environment().workers().isEmpty() && scenario.environment().processes().isEmpty())
      return true;
    reserved.clear();
    for (Step step : remaining) {
      try {
        if (step instanceof Step.StartWorker(_, String name)) reserved.add(name);
        if (step instanceof Step.Work work) reserved.add(targets.idOf(work.target()));
      } catch (StepFailure e) {
        failures.add(new Failure(step.line(), String.valueOf(e.getMessage())));
      }
    }
    return failures.isEmpty();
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
          if (!scenario.isTestCase()) process(creation(scenario.start()));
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
    return List.copyOf(seen.tested().path);
  }

  /// The state of the tested instance.
  public InstanceState state() {
    return seen.tested().state;
  }

  /// The last values of the tested instance's variables, sorted by name.
  public JsonObject variables() {
    return seen.tested().variables();
  }

  /// The IDs of the innermost active elements of the tested instance.
  public List<String> waitsAt() {
    return checks.innermostOf(seen.tested());
  }

  /// How often each element has been entered and each sequence flow taken so far.
  public Map<Visit, Integer> visits() {
    return seen.visits();
  }

  /// Why [#start] or [#take] has not succeeded.
  public List<Failure> failures() {
    return List.copyOf(failures);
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
    if (!models.files().isEmpty()) process(new DeployResources(models.files(), DEFAULT));
    // Otherwise, passing time would start further instances.
    for (StartTimer timer : List.copyOf(sandbox.state().startTimers().all()))
      sandbox.process(new PauseStartTimers(timer.definition().bpmnProcessId(), DEFAULT, false));
    JsonObject variables = scenario.environment().clusterVariables();
    for (int i = 0; i < variables.size(); i++)
      process(new CreateClusterVariable(variables.name(i), variables.value(i), ""));
    JsonObject ofTenant = scenario.environment().tenantVariables();
    for (int i = 0; i < ofTenant.size(); i++)
      process(new CreateClusterVariable(ofTenant.name(i), ofTenant.value(i), DEFAULT));
  }

  private Command creation(Scenario.Start start) {
    String id = start.processId();
    if (models.processes().stream().noneMatch(process -> process.bpmnProcessId().equals(id)))
      throw new StepFailure(
          "Expected a model of the process '%s', but there is none.%s"
              .formatted(id, names.hint(id, names.processes)));
    ProcessDefinition definition = sandbox.state().processes().latest(id, DEFAULT);
    ProcessModel model = definition.model();
    List<String> at = start.elementIds().stream().map(one -> names.localIdOf(one, id)).toList();
    List<String> startEvents =
        model.elements().stream()
            .filter(each -> each.type() == ElementType.START_EVENT && each.node().scope() == 0)
            .map(Element::id)
            .toList();
    int none = model.root().startEvent();
    new Forms(sandbox, names).requireAtStart(id, start.formFields());
    if (none >= 0 && at.equals(List.of(model.element(none).id()))) at = List.of();
    if (at.isEmpty() && none < 0) {
      if (startEvents.size() != 1)
        throw new StepFailure(
            "Expected 'startAt' with one of the start events %s, but it is missing"
                .formatted(
                    Checks.quoted(startEvents.stream().map(one -> names.label(id, one)).toList())));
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
      case Step.Create(_, var start) -> process(creation(start));
      case Step.StartWorker(_, String jobType) -> require("job type", jobType, names.jobTypes);
      case Step.Work work -> work(work);
      case Step.Publish message -> publish(message);
      case Step.Broadcast(_, String name, var variables) -> {
        require("signal", name, names.signals);
        process(new BroadcastSignal(name, variables, DEFAULT));
      }
      case Step.Wait(_, long durationMs) ->
          waitUntil(sandbox.nowMs() + Math.min(durationMs, MAX_TIME_MS));
      case Step.WaitUntil(_, long timeMs) -> waitUntil(timeMs);
      case Step.Fire(_, Target event) ->
          process(new FireTimer(find("a timer", event, Waiting::timers).key()));
      case Step.SetVariables(_, Target scope, var variables, boolean isLocal) ->
          process(
              new SetVariables(
                  scope == null ? activeInstance() : element(scope), variables, isLocal));
      case Step.Retry(_, Target element) ->
          retry(find("an incident", element, Waiting::incidents).key());
      case Step.Assign(_, Target task, String assignee) -> {
        long key = find("a user task", task, Waiting::work).key();
        process(new AssignUserTask(key, assignee, true, ""));
      }
      case Step.Activate(_, Target subProcess, var activities, boolean cancelsRemaining) ->
          process(
              new ActivateActivities(
                  element(subProcess),
                  Stubs.withIds(activities, names, targets.processId()),
                  cancelsRemaining));
      case Step.Cancel _ -> process(new CancelProcessInstance(activeInstance()));
      case Step.Expect(_, var expected) -> {
        await(() -> checks.failuresOf(expected).isEmpty());
        failures.addAll(checks.failuresOf(expected));
      }
    }
  }

  private void work(Step.Work step) {
    Waiting work = find("a job or user task", step.target(), Waiting::work);
    List<String> differences =
        JsonDifferences.of(step.input(), sandbox.variables(work.elementInstanceKey()));
    if (!differences.isEmpty())
      throw new StepFailure(
          Checks.withLines(
              "Expected other input for '%s':".formatted(work.label(names)), differences));
    new Forms(sandbox, names).require(work, step.formFields());
    workers.respond(work, Stubs.withIds(step.response(), names, targets.processId()));
  }

  /// No instance has to wait for a message, a signal or a worker, but a model must know its name.
  private void require(String kind, String name, ModelNames.Known known) {
    if (known.excludes(name))
      throw new StepFailure(
          "Expected a model to have the %s '%s', but none does.%s"
              .formatted(kind, name, names.hint(name, known)));
  }

  private void publish(Step.Publish step) {
    require("message", step.name(), names.messages);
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
    boolean isFirst = seen.tested().key == 0;
    long ms = timeToLiveMs == null ? 0 : timeToLiveMs;
    process(new PublishMessage(step.name(), key, ms, "", step.variables(), DEFAULT));
    boolean hasStarted = sandbox.events().stream().anyMatch(ElementActivating.class::isInstance);
    if (keys.contains(key) || (hasStarted && (isFirst || timeToLiveMs != null))) return;
    if (keys.isEmpty() && (timeToLiveMs == null || step.correlationKey() == null)) {
      List<String> awaited = open.stream().map(ProcessSubscription.Start::messageName).toList();
      throw new StepFailure(
          "Expected an instance to wait for the message '%s', but none does.%s To buffer a message, give it a 'correlationKey' and a 'timeToLive'"
              .formatted(step.name(), names.hint(step.name(), awaited)));
    }
    if (timeToLiveMs == null)
      throw new StepFailure(
          "Expected an instance to wait for the message '%s' with the correlation key '%s', but the key is %s"
              .formatted(step.name(), key, Checks.quoted(keys)));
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
    Instance tested = seen.tested();
    if (sandbox.isActive(tested.key)) return tested.key;
    throw new StepFailure("Expected the instance to be active, but it is " + tested.state.word());
  }

  private long element(Target target) {
    return find("an active element", target, Waiting::elements).key();
  }

  private Waiting find(String what, Target target, Function<Sandbox, List<Waiting>> all) {
    await(() -> !targets.matching(target, all.apply(sandbox)).isEmpty());
    return targets.find(what, target, all.apply(sandbox));
  }

  private void await(BooleanSupplier condition) {
    long untilMs = sandbox.nowMs() + TEST_CASE_PATIENCE_MS;
    while (scenario.isTestCase() && sandbox.nextDueAtMs() <= untilMs && !condition.getAsBoolean())
      passTimeUntil(Math.max(sandbox.nowMs(), sandbox.nextDueAtMs()));
  }

  private void process(Command command) {
    if (sandbox.process(command) instanceof Rejection rejection)
      throw new StepFailure(SyntaxMessages.explain(rejection.message()));
  }
}
