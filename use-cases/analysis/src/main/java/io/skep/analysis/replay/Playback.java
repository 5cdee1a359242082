package io.skep.analysis.replay;

import static java.util.Objects.requireNonNull;

import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.replay.Answers.Open;
import io.skep.analysis.replay.Run.Delivery;
import io.skep.analysis.replay.Trace.Raised;
import io.skep.analysis.replay.Trace.Step;
import io.skep.analysis.replay.Tracer.Node;
import io.skep.analysis.scenario.Mocks;
import io.skep.analysis.scenario.Scenario.Environment;
import io.skep.analysis.scenario.StepFailure;
import io.skep.analysis.scenario.Waiting;
import io.skep.analysis.scenario.Workers;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.TimerCommand;
import io.skep.domain.expression.StaticText;
import io.skep.domain.view.value.CauseType;
import io.skep.port.in.query.InstanceReplays.AnswerSource;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import io.skep.port.in.query.InstanceReplays.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs a [Recording] in other models than its own.
///
/// Workers and users take as long as they did, counted from the start of their element. Messages,
/// signals and operators keep their times. A timer that the recording does not have fires when it
/// is due. Given workers, and then [Answers], respond where the recording has no input. The run
/// stops as soon as its course would depend on something else.
final class Playback {
  /// Why a run has stopped before the instance ended.
  ///
  /// @param id the end of the ID of the difference
  /// @param sentence a format that takes the name of the element
  /// @param message of a new incident
  record Stop(Outcome outcome, Address at, String id, String sentence, @Nullable String message) {
    /// @param awaited what the element waits for, such as "a job result"
    static Stop missing(Address at, String awaited) {
      return new Stop(Outcome.MISSING_INPUT, at, "waits", "Waits at %s for " + awaited + ".", null);
    }

    /// Whether another run has stopped at the same place, for the same reason.
    boolean isLike(@Nullable Stop other) {
      return other != null && at.equals(other.at) && sentence.equals(other.sentence);
    }
  }

  /// @param stop `null` if the instance has ended
  record Result(Trace trace, @Nullable Stop stop) {
    /// Whether the run could add nothing to what an element instance has done.
    boolean isFinal(Address at) {
      Step step = trace.steps().get(at);
      return step != null && (stop == null || step.hasEnded());
    }
  }

  /// @param index of the input; -1 for a timer that is not recorded
  private record Next(Delivery delivery, long atMs, int index) {}

  private record IncidentId(Address at, IncidentType type) {}

  private final Run run;
  private final NavigableMap<Integer, Input> pending = new TreeMap<>();
  private final Trace recorded;
  private final Map<IncidentId, Integer> knownIncidents = new HashMap<>();
  private final @Nullable Workers workers;
  private final Answers answers;
  private final int recordedTurns;

  /// The timers, jobs and tasks whose commands the engine has rejected.
  private final Set<Long> refused = new HashSet<>();

  private @Nullable Consumer<Command> responder;
  private int checkedIncidents;

  private Playback(Recording recording, Run run, Environment stubs, Answers answers) {
    this.answers = answers;
    this.run = run;
    recorded = recording.trace();
    recordedTurns =
        recorded.steps().keySet().stream().mapToInt(Address::occurrence).max().orElse(0);
    List<Input> inputs = recording.inputs().all();
    for (int i = 1; i < inputs.size(); i++) pending.put(i, inputs.get(i));
    for (Raised incident : recorded.incidents())
      knownIncidents.merge(new IncidentId(incident.at(), incident.type()), 1, Integer::sum);
    boolean hasWorkers = !stubs.workers().isEmpty() || !stubs.processes().isEmpty();
    workers =
        hasWorkers
            ? new Workers(run.sandbox, stubs, command -> requireNonNull(responder).accept(command))
            : null;
  }

  /// @throws NotReplayable if an expression reads a masked variable, or the run exceeds a limit
  /// @throws StepFailure if the response of a worker does not fit
  static Result of(
      Recording recording,
      ModelSet models,
      Environment stubs,
      Answers answers,
      Allowance allowance) {
    if (!recording.maskedReads().isEmpty()) throw NotReplayable.masked(recording.maskedReads());
    var mocks = new Mocks(models, models.files(), stubs);
    var run =
        new Run(
            mocks,
            mocks.files(),
            new OtherVersions(models, null),
            recording.inputs(),
            allowance,
            null);
    Stop stop =
        run.start()
            ? new Playback(recording, run, stubs, answers).play()
            : Stop.missing(recording.inputs().all().getFirst().at(), "another kind of start");
    if (!run.maskedReads().isEmpty()) throw NotReplayable.masked(run.maskedReads());
    return new Result(run.trace(), stop);
  }

  private @Nullable Stop play() {
    Stop stop = newIncident();
    for (; stop == null && !run.tracer.active().isEmpty(); stop = newIncident()) {
      Next next = earlier(nextInput(), nextTimer());
      long untilMs = next == null ? Long.MAX_VALUE : next.atMs();
      List<Stop> missing =
          workers != null || untilMs > run.nowMs() ? missingInputs(untilMs) : List.of();
      if (missing.stream().anyMatch(this::answer)) continue;
      if (!missing.isEmpty() && untilMs > run.nowMs()) {
        List<Open> open =
            missing.stream().flatMap(each -> Answers.openAt(nodeOf(each), run).stream()).toList();
        if (answers.answerOneOf(open, run, recordedTurns, this::responseTimeMs)) continue;
        open.forEach(each -> answers.note(each, AnswerSource.NONE));
        return missing.getFirst();
      }
      if (next == null) return standstill();
      pending.remove(next.index());
      if (!run.deliver(next.delivery(), next.atMs()) && next.index() < 0)
        refused.add(next.delivery().key());
    }
    return stop;
  }

  private Node nodeOf(Stop missing) {
    return requireNonNull(run.tracer.active(missing.at()));
  }

  /// A response comes at once, or when the recorded element ended without one.
  private long responseTimeMs(Node node) {
    Step step = recorded.steps().get(node.address());
    return step == null ? 0 : step.endMs() + shiftMs(node);
  }

  private boolean answer(Stop missing) {
    Node node = nodeOf(missing);
    if (workers == null || run.isSuspended(node)) return false;
    long atMs = responseTimeMs(node);
    List<Open> open = Answers.openAt(node, run);
    for (Waiting work : Waiting.work(run.sandbox)) {
      if (work.elementInstanceKey() != node.key() || refused.contains(work.key())) continue;
      responder =
          command -> {
            if (!run.deliver(new Delivery(node, work.key(), command, null), atMs))
              refused.add(work.key());
          };
      if (!workers.answer(work)) continue;
      open.forEach(each -> answers.note(each, AnswerSource.WORKER));
      return true;
    }
    return false;
  }

  private static @Nullable Next earlier(@Nullable Next first, @Nullable Next second) {
    return first == null || (second != null && second.atMs() < first.atMs()) ? second : first;
  }

  /// The earliest input that something waits for.
  private @Nullable Next nextInput() {
    long leastShiftMs = 0;
    for (Node node : run.tracer.active()) leastShiftMs = Math.min(leastShiftMs, shiftMs(node));
    Next best = null;
    for (var entry : pending.entrySet()) {
      long earliestMs = Math.max(run.nowMs(), entry.getValue().atMs() + leastShiftMs);
      if (best != null && earliestMs >= best.atMs()) break;
      Next next = schedule(entry.getKey(), entry.getValue());
      if (next != null && !isHeld(entry.getValue(), next.delivery().receiver()))
        best = earlier(best, next);
    }
    return best;
  }

  /// What a suspended instance would reject or miss waits until it is resumed.
  private boolean isHeld(Input input, Node receiver) {
    return run.isSuspended(receiver)
        && !(input.target() instanceof Input.OfElement
            || input.target() instanceof Input.OfSignal
            || input.type() == CauseType.TIMER_CHANGE);
  }

  private @Nullable Next schedule(int index, Input input) {
    // A message is buffered until something waits for it, and a signal is not.
    if (input.type() == CauseType.SIGNAL && input.atMs() < run.nowMs()) return null;
    Node node = run.tracer.active(input.at());
    long shiftMs = node != null && followsElement(input) ? shiftMs(node) : 0;
    Delivery delivery = run.deliveryOf(input, shiftMs);
    return delivery == null
        ? null
        : new Next(delivery, Math.max(run.nowMs(), input.atMs() + shiftMs), index);
  }

  private static boolean followsElement(Input input) {
    return switch (input.type()) {
      case MESSAGE, SIGNAL, CANCELLATION, SUSPENSION, RESUMPTION -> false;
      default -> true;
    };
  }

  /// How much later than in the recording an element has started.
  private long shiftMs(Node node) {
    Step step = recorded.steps().get(node.address());
    return step == null ? 0 : node.startMs() - step.startMs();
  }

  /// A timer that was late in the recording is just as late.
  private @Nullable Next nextTimer() {
    Next best = null;
    for (Node node : run.tracer.active()) {
      for (Timer timer : run.timers(node)) {
        if (refused.contains(timer.key()) || run.isSuspended(node)) continue;
        long shiftMs = shiftMs(node);
        long dueAtMs = timer.start().dueAtMs();
        var id =
            new Trace.TimerId(node.address(), node.element(timer.event()).id(), dueAtMs - shiftMs);
        Long untilMs = recorded.overdueUntil().get(id);
        long atMs = Math.max(run.nowMs(), untilMs == null ? dueAtMs : untilMs + shiftMs);
        var delivery =
            new Delivery(node, timer.key(), new TimerCommand.FireTimer(timer.key()), null);
        best = earlier(best, new Next(delivery, atMs, -1));
      }
    }
    return best;
  }

  /// The elements whose input could have arrived before a time without being recorded.
  private List<Stop> missingInputs(long untilMs) {
    var missing = new ArrayList<Stop>();
    Set<Address> answered = null;
    for (Node node : run.tracer.active()) {
      String work = awaitedWork(node);
      String awaited = work != null ? work : awaitedEvent(node);
      if (awaited == null) continue;
      Step step = recorded.steps().get(node.address());
      if (step != null
          && untilMs <= Math.max(run.nowMs(), step.endMs() + (work != null ? shiftMs(node) : 0)))
        continue;
      if (answered == null) answered = receivers();
      if (!answered.contains(node.address())) missing.add(Stop.missing(node.address(), awaited));
    }
    return missing;
  }

  /// The elements that one of the remaining inputs will move on.
  private Set<Address> receivers() {
    var receivers = new HashSet<Address>();
    pending.forEach(
        (index, input) -> {
          if (input.type() == CauseType.VARIABLES || input.target() instanceof Input.OfTimer)
            return;
          Next next = schedule(index, input);
          if (next != null) receivers.add(next.delivery().receiver().address());
        });
    return receivers;
  }

  private @Nullable String awaitedWork(Node node) {
    Job job = Run.first(run.jobs(node), Run::isOpen);
    if (job != null)
      return job.origin().kind().isListener() || job.origin().kind().isTaskListener()
          ? "the result of a listener"
          : "a job result";
    return run.openTask(node) != null ? "a user" : null;
  }

  /// Boundary events and event sub-processes do not count: most instances never get their events.
  private @Nullable String awaitedEvent(Node node) {
    for (ProcessSubscription each : run.messageSubscriptions(node))
      if (isOwnEvent(node, each.event())) return "a message";
    for (SignalSubscription each : run.signalSubscriptions(node))
      if (isOwnEvent(node, each.event())) return "a signal";
    return null;
  }

  static boolean isOwnEvent(Node node, int event) {
    return event == node.element().index() || node.element().isLeftByEvents();
  }

  /// No input and no timer is left, and no element waits for a job, a user or an event.
  private Stop standstill() {
    Node innermost = run.tracer.active().iterator().next();
    for (Node node : run.tracer.active()) {
      ElementInstance state = run.state(node);
      if (!run.incidents(node).isEmpty())
        return Stop.missing(node.address(), "the resolution of its incident");
      if (state.hasChildren() || state.calledKey() != 0) continue;
      if (node.element() instanceof AdHocSubProcess)
        return Stop.missing(node.address(), "the choice of an activity");
      if (!(node.element() instanceof Container))
        return Stop.missing(node.address(), "a change of variables");
      innermost = node;
    }
    return new Stop(
        Outcome.DIFFERENT_PATH,
        innermost.address(),
        "never-ends",
        "Never ends: tokens wait at a join in %s.",
        null);
  }

  private @Nullable Stop newIncident() {
    List<Raised> incidents = run.trace().incidents();
    while (checkedIncidents < incidents.size()) {
      Raised incident = incidents.get(checkedIncidents++);
      var id = new IncidentId(incident.at(), incident.type());
      if (knownIncidents.merge(id, -1, Integer::sum) >= 0) continue;
      Node node = run.tracer.active(incident.at());
      if (node != null && isUnloaded(node.element(), incident.type()))
        throw new NotReplayable(
            Obstacle.MODEL_UNAVAILABLE,
            "An expression at '%s' selects a resource that the recorded instance did not use."
                .formatted(node.element().id()));
      String sentence = "Raises the incident " + incident.type() + " at %s.";
      return new Stop(
          Outcome.NEW_INCIDENT,
          incident.at(),
          "incident/" + incident.type(),
          sentence,
          incident.message());
    }
    return null;
  }

  /// Only the resources that a model names directly are loaded, so others may well be deployed.
  private static boolean isUnloaded(Element element, IncidentType type) {
    return switch (type) {
      case CALLED_ELEMENT_ERROR ->
          element instanceof CallActivity call && !(call.processId() instanceof StaticText);
      case CALLED_DECISION_ERROR ->
          element instanceof DecisionTask task
              && (!(task.decisionId() instanceof StaticText) || task.versionTag() != null);
      case FORM_NOT_FOUND, RESOURCE_NOT_FOUND -> true;
      default -> false;
    };
  }
}
