package io.skep.analysis.replay;

import io.skep.analysis.replay.Cause.InputFactory;
import io.skep.analysis.replay.Cause.Kind;
import io.skep.analysis.replay.Payloads.Payload;
import io.skep.analysis.replay.Tracer.Node;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.incident.Incident;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.value.JobState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Looks up in the history what became of everything that a run waits for.
final class Causes {
  private final Past past;
  private final Run run;
  private final Progress progress;
  private final Payloads payloads;
  private final List<Cause> found = new ArrayList<>();

  private Causes(Past past, Run run, Progress progress) {
    this.past = past;
    this.run = run;
    this.progress = progress;
    payloads = new Payloads(past, progress);
  }

  static List<Cause> of(Past past, Run run, Progress progress) {
    var causes = new Causes(past, run, progress);
    for (Node node : run.tracer().active()) causes.addOf(node);
    return causes.found;
  }

  private void addOf(Node node) {
    Past.Element element = progress.elementOf(node);
    Address at = node.address;
    for (Job job : run.jobs(node)) addJob(node, element, job);
    if (run.openTask(node) != null)
      addResult(node, doneAtMs(element), (ms, values) -> new Input.CompleteTask(ms, at, values));
    for (ProcessSubscription subscription : run.messageSubscriptions(node))
      addMessage(node, element, subscription.start());
    for (SignalSubscription subscription : run.signalSubscriptions(node)) {
      String name = subscription.start().signalName();
      addEvent(
          node, subscription.event(), 0, (ms, values) -> new Input.Signal(ms, at, name, values));
    }
    for (Timer timer : run.timers(node)) addTimer(node, timer);
    for (Incident incident : run.incidents(node)) addResolution(node, element, incident);
    if (node.element() instanceof AdHocSubProcess adHoc && run.state(node).isActive())
      addActivation(node, element, adHoc);
    if (node.parent == null && !element.isCompleted() && !run.state(node).isTerminating())
      found.add(
          Cause.of(
              Kind.CANCELLATION, element.endMs(), element, 0, (ms, _) -> new Input.Cancel(ms, at)));
  }

  private void addJob(Node node, Past.Element element, Job job) {
    Past.Job recorded = progress.jobOf(job.key());
    if (recorded == null || !Run.isOpen(job)) return;
    Past.Incident unhandled = nextIncident(element, recorded.key());
    if (unhandled != null || recorded.state() == JobState.ERROR_THROWN) {
      addError(node, element, job, recorded, unhandled);
      return;
    }
    if (recorded.state() != JobState.COMPLETED) return;
    long atMs = recorded.endMs();
    JobKind kind = recorded.kind();
    Address at = node.address;
    String type = job.type();
    InputFactory input = (ms, values) -> new Input.CompleteJob(ms, at, kind, type, values, null);
    switch (kind) {
      case BPMN_ELEMENT -> addResult(node, atMs, input);
      case START_LISTENER, BEFORE_ALL_LISTENER ->
          addListener(node, atMs, () -> payloads.local(node, atMs), input);
      case END_LISTENER, CANCEL_LISTENER ->
          addListener(node, atMs, () -> payloads.merged(node, atMs), input);
      case AD_HOC_SUB_PROCESS ->
          addListener(
              node,
              atMs,
              () -> payloads.local(node, atMs),
              (ms, values) ->
                  new Input.CompleteJob(ms, at, kind, type, values, choiceOf(node, recorded)));
      default -> addListener(node, atMs, () -> Payload.NONE, input);
    }
  }

  private void addListener(Node node, long atMs, Supplier<Payload> payload, InputFactory input) {
    Past.Element element = progress.elementOf(node);
    found.add(
        new Cause(Kind.EXACT, atMs, element, effectKey(node, atMs), Cause.ANY_GAP, payload, input));
  }

  /// Adds an input that completes the work of an element.
  private void addResult(Node node, long atMs, InputFactory input) {
    if (atMs == Past.NEVER) return;
    found.add(
        new Cause(
            Kind.EXACT,
            atMs,
            progress.elementOf(node),
            effectKey(node, atMs),
            maxGap(node),
            () -> payloads.ofResult(node, atMs),
            input));
  }

  /// Each sequence flow takes a key. So does an activity that can be compensated.
  private static long maxGap(Node node) {
    int flows = node.element().node().outgoing().size();
    for (int index : node.element().node().boundaryEvents())
      if (node.element(index) instanceof BoundaryEvent event
          && event.event() instanceof CompensationDefinition) return Cause.ANY_GAP;
    return flows == 0 ? Cause.ANY_GAP : flows + 1;
  }

  /// When the work of an element was done; [Past#NEVER] if it was not.
  private long doneAtMs(Past.Element element) {
    long atMs = element.isCompleted() ? element.endMs() : Past.NEVER;
    for (Past.Job job : past.jobs(element.key()))
      if (job.kind() == JobKind.END_LISTENER && progress.isOpen(job))
        atMs = Math.min(atMs, job.startMs());
    Past.Incident incident = nextIncident(element, 0);
    return incident == null ? atMs : Math.min(atMs, incident.startMs());
  }

  private Past.@Nullable Incident nextIncident(Past.Element element, long jobKey) {
    return Run.first(
        past.incidents(element.key()), each -> each.jobKey() == jobKey && progress.isOpen(each));
  }

  /// The first job, incident or child that an element has yet to get.
  private Past.@Nullable Timed nextWithin(Past.Element element) {
    Past.Timed next = Run.first(past.jobs(element.key()), progress::isOpen);
    next = earlier(next, Run.first(past.incidents(element.key()), progress::isOpen));
    return earlier(next, Run.first(past.children(element.key()), progress::isOpen));
  }

  /// A join does not count as an effect, because another token may be the one that passes it.
  private long effectKey(Node node, long atMs) {
    Past.Element element = progress.elementOf(node);
    Past.Timed next = nextWithin(element);
    if (next == null) {
      for (Flow flow : node.element().node().outgoing()) {
        Element target = node.element(flow.target());
        if (!target.isJoin())
          next = earlier(next, progress.nextChild(element.parentKey(), target.id()));
      }
    }
    return next != null && next.startMs() <= atMs ? next.key() : 0;
  }

  private static Past.@Nullable Timed earlier(Past.@Nullable Timed a, Past.@Nullable Timed b) {
    return a == null || (b != null && b.key() < a.key()) ? b : a;
  }

  private void addError(
      Node node,
      Past.Element element,
      Job job,
      Past.Job recorded,
      Past.@Nullable Incident incident) {
    long atMs = incident != null ? incident.startMs() : recorded.endMs();
    if (atMs == Past.NEVER) return;
    Occurrence caught = incident != null ? null : catcherOf(node);
    Address at = node.address;
    String type = job.type();
    found.add(
        new Cause(
            Kind.EXACT,
            atMs,
            element,
            incident != null ? incident.key() : caught != null ? caught.first.key() : 0,
            0,
            () -> payloadOf(caught),
            (ms, values) ->
                new Input.ThrowError(
                    ms, at, type, recorded.errorCode(), recorded.errorMessage(), values)));
  }

  /// The first error event around an element that the run has yet to start.
  private @Nullable Occurrence catcherOf(Node thrower) {
    Occurrence first = null;
    for (Node node = thrower; node != null; node = node.parent) {
      var events = new ArrayList<>(node.element().node().boundaryEvents());
      if (node.element() instanceof Container scope) events.addAll(scope.handlers());
      for (int index : events) {
        if (!(node.element(index) instanceof AttachedEvent event
            && event.event() instanceof ErrorDefinition)) continue;
        Occurrence each = nextOccurrence(node, event);
        if (each != null && (first == null || each.first.key() < first.first.key())) first = each;
      }
    }
    return first;
  }

  /// @param first the event, or its event sub-process
  /// @param event `null` if the event sub-process ended before its start event
  private record Occurrence(Past.Element first, Past.@Nullable Element event, boolean isHandler) {}

  private @Nullable Occurrence nextOccurrence(Node holder, Element event) {
    Past.Element element = progress.elementOf(holder);
    if (!(event instanceof HandlerStartEvent)) {
      Past.Element next = progress.nextChild(element.parentKey(), event.id());
      return next == null ? null : new Occurrence(next, next, false);
    }
    Past.Element handler =
        progress.nextChild(element.key(), holder.element(event.node().scope()).id());
    return handler == null
        ? null
        : new Occurrence(handler, progress.nextChild(handler.key(), event.id()), true);
  }

  private Payload payloadOf(@Nullable Occurrence occurrence) {
    return occurrence == null || occurrence.event == null
        ? Payload.NONE
        : payloads.ofEvent(occurrence.event, occurrence.isHandler);
  }

  private void addMessage(Node node, Past.Element element, ProcessSubscription.Start start) {
    Element event = node.element(start.event());
    Past.Message message = progress.nextMessage(element, event.id());
    if (message == null) return;
    Address at = node.address;
    InputFactory input =
        (ms, values) ->
            new Input.Message(ms, at, start.messageName(), start.correlationKey(), values);
    if (event.index() == node.element().index()) {
      addResult(node, message.timeMs(), input);
      return;
    }
    Occurrence next = nextOccurrence(node, event);
    long effectKey =
        next != null && next.first.startMs() <= message.timeMs() ? next.first.key() : 0;
    found.add(
        new Cause(
            Kind.EXACT, message.timeMs(), element, effectKey, 0, () -> payloadOf(next), input));
  }

  private void addTimer(Node node, Timer timer) {
    Address at = node.address;
    String eventId = node.element(timer.event()).id();
    long dueAtMs = timer.start().dueAtMs();
    int before = found.size();
    addEvent(
        node, timer.event(), dueAtMs, (ms, _) -> new Input.FireTimer(ms, at, eventId, dueAtMs));
    if (found.size() == before) return;
    // A timer has no variables, so it cannot explain any.
    Cause cause = found.removeLast();
    found.add(
        new Cause(
            cause.kind(),
            cause.atMs(),
            cause.holder(),
            cause.effectKey(),
            cause.maxGap(),
            () -> Payload.NONE,
            cause.input()));
  }

  /// Adds a signal or timer. The history has only the elements that followed.
  ///
  /// @param dueAtMs an earlier effect probably belongs to another instance of the element
  private void addEvent(Node node, int index, long dueAtMs, InputFactory input) {
    Past.Element holder = progress.elementOf(node);
    if (index == node.element().index()) {
      addResult(node, doneAtMs(holder), input);
      return;
    }
    Element event = node.element(index);
    boolean interrupts = event instanceof AttachedEvent attached && attached.interrupting();
    if (interrupts && event instanceof BoundaryEvent && holder.isCompleted()) return;
    Occurrence next = nextOccurrence(node, event);
    if (next == null) {
      if (interrupts && !holder.isCompleted())
        found.add(Cause.of(Kind.GUESS, holder.endMs(), holder, 0, input));
      return;
    }
    long atMs = next.first.startMs();
    boolean endsHolder =
        node.element().isLeftByEvents() || (interrupts && event instanceof BoundaryEvent);
    Kind kind = interrupts ? Kind.INTERRUPTION : Kind.EXACT;
    if (atMs < dueAtMs || (endsHolder && atMs != holder.endMs())) kind = Kind.GUESS;
    found.add(new Cause(kind, atMs, holder, next.first.key(), 0, () -> payloadOf(next), input));
  }

  private void addResolution(Node node, Past.Element element, Incident incident) {
    Past.Timed next = nextWithin(element);
    long atMs = element.isCompleted() ? element.endMs() : Past.NEVER;
    if (next != null) atMs = Math.min(atMs, next.startMs());
    for (Past.Message message : past.messages(element.key()))
      if (progress.isOpen(message)) atMs = Math.min(atMs, message.timeMs());
    Past.Job job = progress.jobOf(incident.created().jobKey());
    if (job != null && job.state() != JobState.CANCELED) atMs = Math.min(atMs, job.endMs());
    Address at = node.address;
    InputFactory input = (ms, _) -> new Input.ResolveIncident(ms, at);
    found.add(
        atMs == Past.NEVER
            ? Cause.of(Kind.GUESSED_RESOLUTION, element.endMs(), element, 0, input)
            : Cause.of(Kind.RESOLUTION, atMs, element, effectKey(node, atMs), input));
  }

  private void addActivation(Node node, Past.Element element, AdHocSubProcess adHoc) {
    Past.Element next = progress.nextChild(element.key(), node.element(adHoc.inner()).id());
    if (next == null) return;
    // If a worker completed its job at that time, it probably chose the activities.
    boolean isOfWorker =
        past.jobs(element.key()).stream()
            .anyMatch(job -> job.state() == JobState.COMPLETED && job.endMs() == next.startMs());
    Address at = node.address;
    found.add(
        new Cause(
            isOfWorker ? Kind.GUESS : Kind.INTERRUPTION,
            next.startMs(),
            element,
            next.key(),
            0,
            () -> Payload.NONE,
            (ms, _) ->
                new Input.ActivateActivities(
                    ms, at, activitiesAt(node, next.startMs()), endsRest(element, ms))));
  }

  /// What the worker of an ad-hoc sub-process has decided.
  private JobResult choiceOf(Node node, Past.Job job) {
    Past.Element element = progress.elementOf(node);
    List<Activity> activities = activitiesAt(node, job.endMs());
    boolean isLast =
        past.jobs(element.key()).stream()
            .noneMatch(each -> each.kind() == job.kind() && each.key() > job.key());
    boolean isDone = activities.isEmpty() && isLast && doneAtMs(element) != Past.NEVER;
    return new JobResult(activities, isDone, endsRest(element, job.endMs()));
  }

  /// The next activities of an ad-hoc sub-process, as far as one command can have started them.
  private List<Activity> activitiesAt(Node node, long atMs) {
    String innerId = node.element(((AdHocSubProcess) node.element()).inner()).id();
    var activities = new ArrayList<Activity>();
    long firstActivityKey = Long.MAX_VALUE;
    for (Past.Element inner : past.children(progress.elementOf(node).key(), innerId)) {
      if (!progress.isOpen(inner)) continue;
      List<Past.Element> content = past.children(inner.key());
      if (inner.startMs() != atMs || inner.key() > firstActivityKey || content.isEmpty()) break;
      firstActivityKey = Math.min(firstActivityKey, content.getFirst().key());
      JsonObject variables = Payloads.initial(past, inner);
      activities.add(new Activity(content.getFirst().id(), variables));
    }
    return activities;
  }

  /// Whether all activities that are active in an ad-hoc sub-process were terminated at a time.
  private boolean endsRest(Past.Element element, long atMs) {
    List<Past.Element> active =
        past.children(element.key()).stream()
            .filter(child -> progress.nodeOf(child.key()) != null)
            .toList();
    return !active.isEmpty()
        && active.stream().noneMatch(Past.Element::isCompleted)
        && active.stream().anyMatch(child -> child.endMs() == atMs);
  }
}
