package io.skep.analysis.replay;

import static java.util.Objects.requireNonNull;

import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.replay.Tracer.Node;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.analysis.scenario.Check;
import io.skep.analysis.scenario.Check.InstanceState;
import io.skep.analysis.scenario.Response;
import io.skep.analysis.scenario.Scenario;
import io.skep.analysis.scenario.ScenarioResult.Visit;
import io.skep.analysis.scenario.ScenarioRun;
import io.skep.analysis.scenario.Step;
import io.skep.analysis.scenario.Target;
import io.skep.analysis.scenario.Waiting;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand;
import io.skep.domain.engine.process.timer.TimerCommand;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.value.IncidentErrorType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One attempt to turn the inputs of a recording into the steps of a scenario. It takes each step
/// as it finds it, because a step names its target by what is waiting at that moment.
final class ScenarioDraft {
  private final Recording recording;
  private final Allowance allowance;

  /// Without steps and checks.
  private final Scenario outline;

  private final ScenarioRun run;
  private final Sandbox sandbox;
  private final List<Step> steps = new ArrayList<>();
  private final List<String> omitted = new ArrayList<>();
  private final List<Event> events = new ArrayList<>();
  private final Tracer tracer;

  /// @param keepsTimes whether each input arrives at its recorded time and timers fire by hand.
  ///   Otherwise, time passes only until timers are due, which is easier to read and to change
  ScenarioDraft(Recording recording, ModelSet models, Allowance allowance, boolean keepsTimes) {
    this.recording = recording;
    this.allowance = allowance;

    outline =
        new Scenario(
            "Instance " + recording.processInstanceKey(),
            0,
            startOf(recording.inputs().all().getFirst()),
            ScenarioVariables.environment(recording.inputs().clusterVariables(), keepsTimes),
            List.of(),
            List.of());
    run = new ScenarioRun(outline, models, models.files(), (_, _) -> "");
    sandbox = run.sandbox();
    sandbox.limitMemory(allowance);
    tracer = new Tracer(sandbox, allowance);
  }

  private static Scenario.Start startOf(Input input) {
    Command command = input.command().apply(0);
    CreateProcessInstance plain =
        command instanceof RestartProcessInstance restart
            ? restart.creation()
            : (CreateProcessInstance) command;
    List<String> at = plain.elementIds();
    JsonObject variables = plain.variables();
    if (command instanceof RestartProcessInstance restart
        && at.isEmpty()
        && !restart.start().eventId().isEmpty()) {
      at = List.of(restart.start().eventId());
      if (variables.isEmpty()) variables = restart.start().payload();
    }
    return new Scenario.Start(
        input.at().processId(), variables, at, plain.details().businessId(), input.atMs());
  }

  /// Returns `null` if the steps do not take the instance along its recorded path.
  ///
  /// @throws NotReplayable if the allowance is used up
  @Nullable Scenario build() {
    if (!run.start(events::add)) return null;
    for (Input input : recording.inputs().all().subList(1, recording.inputs().all().size())) {
      long delayMs = input.atMs() - sandbox.nowMs();
      if (keepsTimes() && delayMs > 0 && !take(new Step.Wait(0, delayMs))) return null;
      // The course shows whether an input without a step matters.
      Node node = follow().active(input.at());
      Step step = node == null ? null : stepFor(input, node);
      if (step != null && !take(step)) return null;
    }
    if (!course(follow().trace).equals(course(recording.trace()))) return null;
    return new Scenario(outline.name(), 0, outline.start(), outline.environment(), steps, checks());
  }

  /// The variables that end with another value than in the recording, and are not expected.
  List<String> omittedVariables() {
    return omitted;
  }

  private boolean keepsTimes() {
    return outline.environment().hasManualTimers();
  }

  private Tracer follow() {
    tracer.apply(events, sandbox.nowMs());
    events.clear();
    return tracer;
  }

  private static List<Map.Entry<Address, Boolean>> course(Trace trace) {
    return trace.steps().values().stream()
        .map(step -> Map.entry(step.at(), step.isCompleted()))
        .toList();
  }

  private boolean take(Step step) {
    if (step instanceof Step.Wait(_, long ms)
        && !steps.isEmpty()
        && steps.getLast() instanceof Step.Wait before)
      steps.set(steps.size() - 1, new Step.Wait(0, before.durationMs() + ms));
    else steps.add(step);
    return run.take(step);
  }

  /// `null` if an earlier step has fired it, together with another timer that was due.
  private @Nullable Step fire(Input.OfTimer wanted, Node node) {
    List<Waiting> timers = Waiting.timers(sandbox);
    Waiting timer = find(timers, node, each -> each.name().equals(wanted.eventId()));
    if (timer == null) return null;
    if (keepsTimes() || wanted.isManual()) return new Step.Fire(0, target(timer, timers));
    long dueAtMs = sandbox.state().timers().get(timer.key()).start().dueAtMs();
    return new Step.Wait(0, dueAtMs - sandbox.nowMs());
  }

  /// `null` for an input that scenarios have no step for. Failed jobs are left out, apart from
  /// their variables.
  private @Nullable Step stepFor(Input input, Node node) {
    JsonObject variables = input.variables();
    JobKind kind = input.target() instanceof Input.OfJob job ? job.kind() : JobKind.BPMN_ELEMENT;
    Command command = input.command().apply(0);
    if (command instanceof CompleteJob done)
      return work(node, kind, new Response.Complete(variables, done.result()));
    if (command instanceof CompleteUserTask)
      return work(node, kind, new Response.Complete(variables, null));
    if (command instanceof ThrowError error)
      return work(
          node, kind, new Response.Throw(error.errorCode(), error.errorMessage(), variables));
    if (command instanceof FailJob && !variables.isEmpty())
      return new Step.SetVariables(0, element(node), variables, true);
    if (command instanceof AssignUserTask assign
        && work(node, kind, new Response.Wait()) instanceof Step.Work task)
      return new Step.Assign(0, task.target(), assign.assignee());
    if (command instanceof PublishMessage message)
      return new Step.Publish(0, message.name(), keyOf(message, node), variables, null);
    if (command instanceof SignalCommand.DistributeSignal signal)
      return new Step.Broadcast(0, signal.name(), variables);
    if (command instanceof TimerCommand.FireTimer)
      return fire((Input.OfTimer) input.target(), node);
    if (command instanceof SetVariables set)
      return new Step.SetVariables(
          0,
          node.parent() == null ? null : element(node),
          variables,
          set.local() || node.parent() == null);
    if (command instanceof ResolveIncident) return retry(input, node);
    if (command instanceof ActivateActivities activate)
      return new Step.Activate(0, element(node), activate.activities(), activate.endsRest());
    return command instanceof CancelProcessInstance ? new Step.Cancel(0) : null;
  }

  private @Nullable Step retry(Input input, Node node) {
    List<Waiting> incidents = Waiting.incidents(sandbox);
    Waiting incident =
        find(
            incidents,
            node,
            each -> {
              var type =
                  IncidentErrorType.of(
                      sandbox.state().incidents().get(each.key()).created().type());
              return input.target().equals(new Input.OfIncident(type));
            });
    return incident == null ? null : new Step.Retry(0, target(incident, incidents));
  }

  /// A scenario has other random values and keys, from which a correlation key may be computed.
  private String keyOf(PublishMessage message, Node node) {
    List<String> keys =
        sandbox.messageSubscriptions().stream()
            .filter(
                each ->
                    each.elementInstanceKey() == node.key()
                        && each.start().messageName().equals(message.name()))
            .map(each -> each.start().correlationKey())
            .toList();
    return keys.size() == 1 ? keys.getFirst() : message.correlationKey();
  }

  /// @param kind [JobKind#BPMN_ELEMENT] for a user task
  private @Nullable Step work(Node node, JobKind kind, Response response) {
    List<Waiting> all = Waiting.work(sandbox);
    Waiting work =
        find(
            all,
            node,
            each -> {
              Job job = sandbox.state().jobs().get(each.key());
              return kind == (job == null ? JobKind.BPMN_ELEMENT : job.origin().kind());
            });
    return work == null ? null : new Step.Work(0, target(work, all), JsonObject.empty(), response);
  }

  private Target element(Node node) {
    List<Waiting> elements = Waiting.elements(sandbox);
    return target(requireNonNull(find(elements, node, _ -> true)), elements);
  }

  private static @Nullable Waiting find(List<Waiting> all, Node node, Predicate<Waiting> test) {
    return Run.first(all, each -> each.elementInstanceKey() == node.key() && test.test(each));
  }

  private static Target target(Waiting wanted, List<Waiting> all) {
    return new Target(wanted.name(), JsonObject.empty(), wanted.indexAmong(all, wanted.name()));
  }

  private List<Check> checks() {
    boolean isCompleted = recording.trace().steps().values().iterator().next().isCompleted();
    var checks = new ArrayList<Check>();
    checks.add(
        new Check.HasState(0, isCompleted ? InstanceState.COMPLETED : InstanceState.TERMINATED));
    checks.add(new Check.HasPath(0, run.path()));
    List<String> ofCalled =
        recording.trace().steps().values().stream()
            .filter(step -> !step.at().processId().equals(recording.processId()))
            .filter(step -> Visit.isCounted(step.element().type()))
            .map(step -> step.at().processId() + "/" + step.at().elementId())
            .distinct()
            .toList();
    if (!ofCalled.isEmpty()) checks.add(new Check.Visited(0, ofCalled));
    JsonObject variables = expectedVariables();
    if (!variables.isEmpty()) checks.add(new Check.HasVariables(0, variables));
    // The instance has ended, but its messages and signals may have started others.
    List<Check.ExpectedIncident> incidents =
        Waiting.incidents(sandbox).stream()
            .map(incident -> new Check.ExpectedIncident(incident.name(), null, ""))
            .toList();
    if (!incidents.isEmpty()) checks.add(new Check.HasIncidents(0, incidents));
    return checks;
  }

  private JsonObject expectedVariables() {
    JsonObject recorded = recording.trace().variables();
    var expected = new JsonObject.Builder();
    for (int i = 0; i < recorded.size(); i++) {
      String name = recorded.name(i);
      if (allowance.masked().has(name)) continue;
      var one = new JsonObject.Builder().append(name, recorded, i).build();
      if (run.satisfies(new Check.HasVariables(0, one))) expected.append(name, recorded, i);
      else omitted.add(name);
    }
    return expected.build();
  }
}
