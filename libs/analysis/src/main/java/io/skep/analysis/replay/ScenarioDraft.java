package io.skep.analysis.replay;

import static java.util.Objects.requireNonNull;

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
import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.json.JsonObject;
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
  private @Nullable Tracer tracer;

  /// @param keepsTimes whether each input arrives at its recorded time and timers fire by hand.
  ///   Otherwise, time passes only until timers are due, which is easier to read and to change
  ScenarioDraft(
      Recording recording,
      ModelSet models,
      List<Resource> files,
      JsonObject clusterVariables,
      Allowance allowance,
      boolean keepsTimes) {
    this.recording = recording;
    this.allowance = allowance;
    var start = (Input.Start) recording.inputs().getFirst();
    outline =
        new Scenario(
            "Instance " + recording.processInstanceKey(),
            0,
            new Scenario.Start(
                recording.processId(),
                start.variables(),
                start.trigger() == Input.Trigger.NONE ? List.of() : List.of(start.startEventId()),
                recording.businessId(),
                start.atMs()),
            new Scenario.Environment(Map.of(), Map.of(), Map.of(), clusterVariables, keepsTimes),
            List.of(),
            List.of());
    run = new ScenarioRun(outline, models, files, (_, _) -> "");
    sandbox = run.sandbox();
    sandbox.limitMemory(allowance);
  }

  /// Returns `null` if the steps do not take the instance along its recorded path.
  ///
  /// @throws NotReplayable if the allowance is used up
  @Nullable Scenario build() {
    if (!run.start(this::follow)) return null;
    for (Input input : recording.inputs().subList(1, recording.inputs().size())) {
      long delayMs = input.atMs() - sandbox.nowMs();
      if (keepsTimes() && delayMs > 0 && !take(new Step.Wait(0, delayMs))) return null;
      if (!deliver(input)) return null;
    }
    if (!course(tracer().trace(variables -> variables)).equals(course(recording.trace())))
      return null;
    return new Scenario(outline.name(), 0, outline.start(), outline.environment(), steps, checks());
  }

  /// The variables that end with another value than in the recording, and are not expected.
  List<String> omittedVariables() {
    return omitted;
  }

  private boolean keepsTimes() {
    return outline.environment().hasManualTimers();
  }

  private void follow(Event event) {
    if (tracer == null && event instanceof ElementActivating root)
      tracer = new Tracer(root.key(), recording.inputs().getFirst().at(), allowance);
    if (tracer != null) tracer.apply(event, sandbox.nowMs());
  }

  private Tracer tracer() {
    return requireNonNull(tracer);
  }

  private static List<Map.Entry<Address, Boolean>> course(Trace trace) {
    return trace.steps().stream().map(step -> Map.entry(step.at(), step.isCompleted())).toList();
  }

  private boolean deliver(Input input) {
    Node node = tracer().active(input.at());
    if (input instanceof Input.FireTimer timer) return fire(timer, node);
    Step step = node == null ? null : stepFor(input, node);
    return step != null && take(step);
  }

  private boolean take(Step step) {
    if (step instanceof Step.Wait(_, long ms)
        && !steps.isEmpty()
        && steps.getLast() instanceof Step.Wait before)
      steps.set(steps.size() - 1, new Step.Wait(0, before.durationMs() + ms));
    else steps.add(step);
    return run.take(step);
  }

  private boolean fire(Input.FireTimer input, @Nullable Node node) {
    List<Waiting> timers = Waiting.timers(sandbox);
    Waiting timer =
        node == null ? null : find(timers, node, each -> each.name().equals(input.eventId()));
    // An earlier step may have fired it, together with another timer that was due.
    if (timer == null) return !keepsTimes();
    if (keepsTimes() || input.atMs() < input.dueAtMs())
      return take(new Step.Fire(0, target(timer, timers)));
    long dueAtMs = sandbox.state().timers().get(timer.key()).start().dueAtMs();
    return take(new Step.Wait(0, dueAtMs - sandbox.nowMs()));
  }

  private @Nullable Step stepFor(Input input, Node node) {
    return switch (input) {
      case Input.CompleteJob done ->
          work(node, done.kind()::equals, new Response.Complete(done.variables(), done.result()));
      case Input.CompleteTask done ->
          work(node, JobKind.BPMN_ELEMENT::equals, new Response.Complete(done.variables(), null));
      case Input.ThrowError error ->
          work(
              node,
              kind -> !kind.isListener() && !kind.isTaskListener(),
              new Response.Throw(error.code(), error.message(), error.variables()));
      case Input.Message message ->
          new Step.Publish(0, message.name(), message.correlationKey(), message.variables(), null);
      case Input.Signal signal -> new Step.Broadcast(0, signal.name(), signal.variables());
      case Input.SetVariables set ->
          new Step.SetVariables(0, node.parent == null ? null : element(node), set.variables());
      case Input.ResolveIncident _ -> {
        List<Waiting> incidents = Waiting.incidents(sandbox);
        Waiting incident = find(incidents, node, _ -> true);
        yield incident == null ? null : new Step.Retry(0, target(incident, incidents));
      }
      case Input.ActivateActivities activate ->
          new Step.Activate(0, element(node), activate.activities(), activate.endsRest());
      case Input.Cancel _ -> new Step.Cancel(0);
      case Input.Start _, Input.FireTimer _ -> null;
    };
  }

  /// @param hasKind gets [JobKind#BPMN_ELEMENT] for a user task
  private @Nullable Step work(Node node, Predicate<JobKind> hasKind, Response response) {
    List<Waiting> all = Waiting.work(sandbox);
    Waiting work =
        find(
            all,
            node,
            each -> {
              Job job = sandbox.state().jobs().get(each.key());
              return hasKind.test(job == null ? JobKind.BPMN_ELEMENT : job.origin().kind());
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
    long older =
        all.stream()
            .takeWhile(each -> each.key() != wanted.key())
            .filter(each -> each.names().contains(wanted.name()))
            .count();
    return new Target(wanted.name(), JsonObject.empty(), (int) older + 1);
  }

  private List<Check> checks() {
    boolean isCompleted = recording.trace().steps().getFirst().isCompleted();
    var checks = new ArrayList<Check>();
    checks.add(
        new Check.HasState(0, isCompleted ? InstanceState.COMPLETED : InstanceState.TERMINATED));
    checks.add(new Check.HasPath(0, run.path()));
    List<String> ofCalled =
        recording.trace().steps().stream()
            .filter(step -> !step.at().processId().equals(recording.processId()))
            .filter(step -> Visit.isCounted(step.type()))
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
