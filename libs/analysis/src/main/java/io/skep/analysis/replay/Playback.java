package io.skep.analysis.replay;

import io.skep.analysis.replay.Run.Delivery;
import io.skep.analysis.replay.Trace.Raised;
import io.skep.analysis.replay.Trace.Step;
import io.skep.analysis.replay.Tracer.Node;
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
import io.skep.domain.json.JsonObject;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Runs a [Recording] in changed models.
///
/// Workers and users take as long as they did, counted from the start of their element. Messages,
/// signals and operators keep their times. A timer that the recording does not have fires when it
/// is due. The run stops as soon as its course would depend on something that was not recorded.
final class Playback {
  /// Why a run has stopped before the instance ended.
  sealed interface Stop {
    Address at();
  }

  record NewIncident(Raised incident) implements Stop {
    @Override
    public Address at() {
      return incident.at();
    }
  }

  /// @param awaited what the element waits for, such as "a job result"
  record MissingInput(Address at, String awaited) implements Stop {}

  /// Tokens wait at a join that can never be passed.
  record Stuck(Address at) implements Stop {}

  /// @param stop `null` if the instance has ended
  record Result(Trace trace, @Nullable Stop stop) {}

  /// @param index of the input; -1 for a timer that is not recorded
  private record Next(Delivery delivery, long atMs, int index) {}

  private record TimerId(Address at, String eventId, long dueAtMs) {}

  private record IncidentId(Address at, IncidentType type) {}

  private final Run run;
  private final NavigableMap<Integer, Input> pending = new TreeMap<>();
  private final Map<Address, Step> recordedSteps = new HashMap<>();
  private final Map<TimerId, Long> overdueUntil = new HashMap<>();
  private final Map<IncidentId, Integer> knownIncidents = new HashMap<>();
  private final Set<Long> refusedTimers = new HashSet<>();
  private int checkedIncidents;

  private Playback(Recording recording, Run run) {
    this.run = run;
    for (int i = 1; i < recording.inputs().size(); i++) pending.put(i, recording.inputs().get(i));
    for (Step step : recording.trace().steps()) recordedSteps.put(step.at(), step);
    for (OverdueTimer timer : recording.overdueTimers())
      overdueUntil.put(new TimerId(timer.at(), timer.eventId(), timer.dueAtMs()), timer.untilMs());
    for (Raised incident : recording.trace().incidents())
      knownIncidents.merge(new IncidentId(incident.at(), incident.type()), 1, Integer::sum);
  }

  /// @throws NotReplayable if an expression reads a masked variable, or the run exceeds a limit
  static Result of(Recording recording, ModelSet models, Allowance allowance) {
    if (!recording.maskedReads().isEmpty()) throw NotReplayable.masked(recording.maskedReads());
    var start = (Input.Start) recording.inputs().getFirst();
    var run = new Run(models, start.atMs(), allowance);
    Result result =
        run.start(start, recording.businessId())
            ? new Playback(recording, run).play()
            : new Result(
                new Trace(List.of(), List.of(), List.of(), JsonObject.empty(), Map.of()),
                new MissingInput(start.at(), "another kind of start"));
    if (!run.maskedReads().isEmpty()) throw NotReplayable.masked(run.maskedReads());
    return result;
  }

  private Result play() {
    Stop stop = newIncident();
    while (stop == null && !run.tracer().hasEnded()) {
      Next next = earlier(nextInput(), nextTimer());
      stop = missingInput(next == null ? Past.NEVER : next.atMs());
      if (stop != null) break;
      if (next == null) stop = standstill();
      else stop = deliver(next);
    }
    return new Result(run.trace(), stop);
  }

  private @Nullable Stop deliver(Next next) {
    pending.remove(next.index());
    long seed = next.index() < 0 ? next.atMs() : next.index();
    if (!run.deliver(next.delivery(), next.atMs(), seed)
        && next.delivery().command() instanceof TimerCommand.FireTimer(long key))
      refusedTimers.add(key);
    return newIncident();
  }

  private static @Nullable Next earlier(@Nullable Next first, @Nullable Next second) {
    return first == null || (second != null && second.atMs() < first.atMs()) ? second : first;
  }

  /// The earliest input that something waits for.
  private @Nullable Next nextInput() {
    long leastShiftMs = 0;
    for (Node node : run.tracer().active()) leastShiftMs = Math.min(leastShiftMs, shiftMs(node));
    Next best = null;
    for (var entry : pending.entrySet()) {
      long earliestMs = Math.max(run.nowMs(), entry.getValue().atMs() + leastShiftMs);
      if (best != null && earliestMs >= best.atMs()) break;
      best = earlier(best, schedule(entry.getKey(), entry.getValue()));
    }
    return best;
  }

  private @Nullable Next schedule(int index, Input input) {
    // A message is buffered until something waits for it, and a signal is not.
    if (input instanceof Input.Signal && input.atMs() < run.nowMs()) return null;
    Node node = run.tracer().active(input.at());
    long shiftMs = node != null && followsElement(input) ? shiftMs(node) : 0;
    Delivery delivery = run.deliveryOf(input, shiftMs);
    return delivery == null
        ? null
        : new Next(delivery, Math.max(run.nowMs(), input.atMs() + shiftMs), index);
  }

  private static boolean followsElement(Input input) {
    return switch (input) {
      case Input.CompleteJob _, Input.ThrowError _, Input.CompleteTask _, Input.FireTimer _ -> true;
      case Input.ResolveIncident _, Input.ActivateActivities _, Input.SetVariables _ -> true;
      case Input.Start _, Input.Message _, Input.Signal _, Input.Cancel _ -> false;
    };
  }

  /// How much later than in the recording an element has started.
  private long shiftMs(Node node) {
    Step recorded = recordedSteps.get(node.address);
    return recorded == null ? 0 : node.startMs - recorded.startMs();
  }

  /// A timer that was late in the recording is just as late.
  private @Nullable Next nextTimer() {
    Next best = null;
    for (Node node : run.tracer().active()) {
      for (Timer timer : run.timers(node)) {
        if (refusedTimers.contains(timer.key())) continue;
        long shiftMs = shiftMs(node);
        long dueAtMs = timer.start().dueAtMs();
        var id = new TimerId(node.address, node.element(timer.event()).id(), dueAtMs - shiftMs);
        Long untilMs = overdueUntil.get(id);
        long atMs = Math.max(run.nowMs(), untilMs == null ? dueAtMs : untilMs + shiftMs);
        var delivery = new Delivery(node, new TimerCommand.FireTimer(timer.key()));
        best = earlier(best, new Next(delivery, atMs, -1));
      }
    }
    return best;
  }

  /// Finds an element whose input could have arrived before a time without being recorded.
  private @Nullable Stop missingInput(long untilMs) {
    if (untilMs <= run.nowMs()) return null;
    Set<Node> answered = null;
    for (Node node : run.tracer().active()) {
      String work = awaitedWork(node);
      String awaited = work != null ? work : awaitedEvent(node);
      if (awaited == null) continue;
      Step recorded = recordedSteps.get(node.address);
      if (recorded != null && untilMs <= recorded.endMs() + (work != null ? shiftMs(node) : 0))
        continue;
      if (answered == null) answered = receivers();
      if (!answered.contains(node)) return new MissingInput(node.address, awaited);
    }
    return null;
  }

  /// The elements that one of the remaining inputs will move on.
  private Set<Node> receivers() {
    var receivers = new HashSet<Node>();
    pending.forEach(
        (index, input) -> {
          if (input instanceof Input.SetVariables || input instanceof Input.FireTimer) return;
          Next next = schedule(index, input);
          if (next != null) receivers.add(next.delivery().receiver());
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

  private static boolean isOwnEvent(Node node, int event) {
    return event == node.element().index() || node.element().isLeftByEvents();
  }

  /// No input and no timer is left, and no element waits for a job, a user or an event.
  private Stop standstill() {
    Node innermost = run.tracer().root();
    for (Node node : run.tracer().active()) {
      ElementInstance state = run.state(node);
      if (!run.incidents(node).isEmpty())
        return new MissingInput(node.address, "the resolution of its incident");
      if (state.hasChildren() || state.calledKey() != 0) continue;
      if (node.element() instanceof AdHocSubProcess)
        return new MissingInput(node.address, "the choice of an activity");
      if (!(node.element() instanceof Container))
        return new MissingInput(node.address, "a change of variables");
      innermost = node;
    }
    return new Stuck(innermost.address);
  }

  private @Nullable Stop newIncident() {
    List<Raised> incidents = run.tracer().incidents();
    while (checkedIncidents < incidents.size()) {
      Raised incident = incidents.get(checkedIncidents++);
      var id = new IncidentId(incident.at(), incident.type());
      if (knownIncidents.merge(id, -1, Integer::sum) >= 0) continue;
      Node node = run.tracer().active(incident.at());
      if (node != null && isUnloaded(node.element(), incident.type()))
        throw new NotReplayable(
            Obstacle.MODEL_UNAVAILABLE,
            "An expression at '%s' selects a resource that the recorded instance did not use."
                .formatted(node.element().id()));
      return new NewIncident(incident);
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
