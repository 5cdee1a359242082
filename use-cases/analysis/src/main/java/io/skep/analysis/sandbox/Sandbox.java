package io.skep.analysis.sandbox;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.incident.Incident;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.domain.engine.process.usertask.UserTask;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.expression.ExpressionObserver;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The engine of a cluster with one partition, in memory and with a virtual clock.
///
/// Each call runs until the engine has nothing left to do without input. With one partition,
/// messages between partitions are follow-up commands, so nothing stays in transit. Timers fire
/// only in [#advanceTo]. The same calls always give the same events and keys.
///
/// To create many sandboxes, give them one [ParsedModels]. Not thread-safe.
public final class Sandbox {
  /// The default of [#limitEvents].
  public static final int MAX_EVENTS = 1_000_000;

  private final Engine engine;
  private final List<Event> events = new ArrayList<>();
  private Consumer<Outcome> listener = _ -> {};
  private @Nullable MemoryMeter meter;
  private int maxEvents = MAX_EVENTS;
  private long nowMs;
  private long seed;
  private long requests;

  /// The memory for a sandbox that shares the heap with other work.
  public interface Room {
    /// For single evaluations and turns, whose memory is free again afterward.
    HeapLimits limits();

    /// Takes bytes that may stay in use as long as the sandbox, or throws to end the call.
    void take(long bytes);

    /// Ends the call if the engine has met the [#limits]. A broker may have more room, so the run
    /// would no longer be like a real one.
    RuntimeException tooLarge();
  }

  /// A [Room] has no time or memory left. The message is a clause, such as "it reached the limit of
  /// 15 seconds".
  public static final class OutOfRoom extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public OutOfRoom(String reason) {
      super(reason, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
  }

  /// A call has exceeded [#limitEvents]. Do not use the sandbox afterward.
  public static final class LimitExceeded extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private LimitExceeded(int maxEvents) {
      super(
          "Expected the process to wait or end within %d events, but it continued. It may have an endless loop, or a timer that repeats too often"
              .formatted(maxEvents));
    }
  }

  /// @param nowMs the initial time, epoch milliseconds
  /// @param seed determines the results of random functions in expressions
  public Sandbox(ProcessReader reader, long nowMs, long seed) {
    this.engine = new Engine(1, 1, reader, /* recording= */ false);
    this.nowMs = nowMs;
    this.seed = seed;
  }

  /// Passes all later events to a listener, after each turn of the engine. The listener can read
  /// [#nowMs] and the state, but must not run commands. It replaces the previous listener.
  public void onEvent(Consumer<Event> listener) {
    onOutcome(outcome -> outcome.events().forEach(listener));
  }

  /// Like [#onEvent], for the whole outcome of each turn.
  public void onOutcome(Consumer<Outcome> listener) {
    this.listener = listener;
  }

  /// Sets the number of events after which a single call throws [LimitExceeded].
  public void limitEvents(int maxEvents) {
    this.maxEvents = maxEvents;
  }

  /// Reports what expressions read from now on.
  public void observe(ExpressionObserver observer) {
    if (meter == null) state().observe(observer);
    else meter.passOnTo(observer);
  }

  /// Takes the memory for all later commands from a room. Call it before [#observe]. After the room
  /// has thrown, do not use the sandbox.
  public void limitMemory(Room room) {
    meter = new MemoryMeter(room);
    engine.limitTo(room.limits().heapMegabytes());
    state().observe(meter);
  }

  /// Deploys files for the default tenant.
  ///
  /// @return [Answer.ResourcesDeployed] or a [io.skep.domain.engine.Rejection]
  public Answer deploy(List<Resource> files) {
    return process(new DeployResources(files, Tenants.DEFAULT));
  }

  /// Starts the latest version of a process of the default tenant at its none start event.
  ///
  /// @return [Answer.InstanceCreated] or a [io.skep.domain.engine.Rejection]
  public Answer start(String processId, JsonObject variables) {
    return process(new CreateProcessInstance(processId, -1, -1, variables, null, Tenants.DEFAULT));
  }

  /// Runs a client's command and everything that follows from it. Jobs need no activation before
  /// they are completed or failed.
  ///
  /// @return the answer; `Done(-1)` if the command would be answered only after further input
  /// @throws LimitExceeded see [#limitEvents]
  public Answer process(Command command) {
    events.clear();
    Answer answer = runToRest(command);
    return answer == null ? new Answer.Done(-1) : answer;
  }

  /// Moves the clock forward. Everything that becomes due on the way happens in order, each at its
  /// own time. With the current or an earlier time, only what is already due happens.
  ///
  /// @param timeMs epoch milliseconds
  /// @throws LimitExceeded see [#limitEvents]
  public void advanceTo(long timeMs) {
    events.clear();
    long untilMs = Math.min(Math.max(timeMs, nowMs), Long.MAX_VALUE - 1);
    while (nextDueAtMs() <= untilMs) {
      nowMs = Math.max(nowMs, nextDueAtMs());
      runToRest(new TriggerDue());
    }
    nowMs = untilMs;
  }

  /// Moves the clock forward without firing timers, as if the engine were late. An earlier time has
  /// no effect. To fire a single timer, process a `FireTimer` command.
  ///
  /// @param timeMs epoch milliseconds
  public void skipTo(long timeMs) {
    nowMs = Math.max(nowMs, timeMs);
  }

  private @Nullable Answer runToRest(Command command) {
    long request = ++requests;
    Answer answer = runTurn(command, request, request);
    while (engine.hasBacklog()) {
      Answer reply = runTurn(new ContinueFollowUps(), -1, request);
      if (answer == null) answer = reply;
    }
    return answer;
  }

  /// Returns the answer to the request `awaited`, if this turn has one.
  private @Nullable Answer runTurn(Command command, long request, long awaited) {
    // The increment of SplitMix64, so that the seeds of neighboring sandboxes do not overlap.
    seed += 0x9E3779B97F4A7C15L;
    Outcome outcome = engine.process(command, nowMs, seed, request);
    if (meter != null) meter.count(outcome);
    events.addAll(outcome.events());
    listener.accept(outcome);
    if (events.size() > maxEvents) throw new LimitExceeded(maxEvents);
    for (Outcome.Reply reply : outcome.replies())
      if (reply.request() == awaited) return reply.answer();
    return request == awaited ? outcome.answer() : null;
  }

  /// The events of the last call that ran commands, in order.
  public List<Event> events() {
    return List.copyOf(events);
  }

  /// The events of the turn that is running, so far. For an observer of expressions.
  public List<Event> eventsOfTurn() {
    return engine.events();
  }

  /// The virtual time, epoch milliseconds.
  public long nowMs() {
    return nowMs;
  }

  /// When the next timer, job timeout, backoff or message expiry is due, epoch milliseconds;
  /// [Long#MAX_VALUE] if there is none.
  public long nextDueAtMs() {
    return engine.nextDueAtMs();
  }

  /// The engine's state, for reading. Its rows are valid until the next command.
  public State state() {
    return engine.state();
  }

  /// Whether a process instance or element instance exists and has not ended.
  public boolean isActive(long key) {
    return state().elements().get(key) != null;
  }

  /// All element instances that have not ended, including process instances, oldest first.
  public List<ElementInstance> elements() {
    var elements = new ArrayList<ElementInstance>();
    for (long key : state().elements().sortedKeys()) elements.add(state().elements().get(key));
    return elements;
  }

  /// All jobs that have not ended, in any state, oldest first.
  public List<Job> jobs() {
    return parts(PartKind.JOB, Job.class);
  }

  /// All user tasks that have not ended, oldest first. A user task that is implemented as a job is
  /// in [#jobs].
  public List<UserTask> userTasks() {
    return parts(PartKind.USER_TASK, UserTask.class);
  }

  /// All unresolved incidents, oldest first.
  public List<Incident> incidents() {
    return parts(PartKind.INCIDENT, Incident.class);
  }

  /// The timers of all instances, oldest first.
  public List<Timer> timers() {
    return parts(PartKind.TIMER, Timer.class);
  }

  /// The message subscriptions of all instances, oldest first.
  public List<ProcessSubscription> messageSubscriptions() {
    return parts(PartKind.MESSAGE_SUBSCRIPTION, ProcessSubscription.class);
  }

  /// The signal subscriptions of all instances, oldest first.
  public List<SignalSubscription> signalSubscriptions() {
    return parts(PartKind.SIGNAL_SUBSCRIPTION, SignalSubscription.class);
  }

  private <P extends Part> List<P> parts(PartKind kind, Class<P> type) {
    var parts = new ArrayList<P>();
    if (state().elements().parts(kind).size() == 0) return parts;
    for (ElementInstance holder : elements()) parts.addAll(parts(holder, kind, type));
    parts.sort(Comparator.comparingLong(Part::key));
    return parts;
  }

  /// The jobs, timers or other parts of one active element instance.
  public <P extends Part> List<P> parts(ElementInstance holder, PartKind kind, Class<P> type) {
    if (holder.part(kind) == 0) return List.of();
    var parts = new ArrayList<P>();
    for (long key : holder.parts(kind))
      parts.add(type.cast(state().elements().parts(kind).get(key)));
    return Collections.unmodifiableList(parts);
  }

  /// The variables that an element instance or process instance sees: its own, and those of the
  /// scopes around it. Empty once it has ended; `VariableEvent.Assignment` has the values.
  public JsonObject variables(long key) {
    var visible = new JsonObject.Builder();
    ElementInstance element = state().elements().get(key);
    for (; element != null; element = state().elements().get(element.scopeKey())) {
      VariableScope scope = state().variables().get(element.key());
      for (int i = 0; scope != null && i < scope.size(); i++)
        if (!visible.has(scope.name(i))) visible.append(scope.name(i), scope.value(i));
    }
    return visible.build();
  }
}
