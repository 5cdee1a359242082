package io.skep.analysis.replay;

import static java.util.Objects.requireNonNull;

import io.skep.analysis.replay.Tracer.Node;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand;
import io.skep.domain.engine.process.incident.Incident;
import io.skep.domain.engine.process.incident.IncidentCommand;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.timer.StartTimer;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.TimerCommand;
import io.skep.domain.engine.process.usertask.UserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.variable.VariableCommand;
import io.skep.domain.expression.ExpressionObserver;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One process instance in a sandbox of its own. It turns inputs into commands. Timers fire only on
/// request.
///
/// All methods that run a command throw [NotReplayable] if the run exceeds a limit.
final class Run {
  private static final int MAX_EVENTS = 300_000;

  /// The instance gets the same keys in each run, whatever the deployment has used.
  private static final long KEYS_OF_SETUP = 1_000_000;

  /// A command for the element instance that waits for it.
  record Delivery(Node receiver, Command command) {}

  private final Sandbox sandbox;
  private final Allowance allowance;
  private final Set<String> maskedReads = new HashSet<>();
  private @Nullable Tracer tracer;
  private List<Event> events = List.of();
  private boolean wasUnrepeatable;
  private boolean hasReadClock;
  private boolean distrustsClock;
  private int eventCount;

  /// @param startMs epoch milliseconds
  Run(ModelSet models, long startMs, Allowance allowance) {
    this.allowance = allowance;
    sandbox = new Sandbox(models, startMs, 0);
    for (Command command : models.setup())
      if (sandbox.process(command) instanceof Rejection)
        throw new NotReplayable(
            Obstacle.MODEL_UNAVAILABLE, "The models of the instance cannot be deployed together.");
    sandbox.skipKeys(KEYS_OF_SETUP);
    sandbox.limitMemory(allowance);
    sandbox.onEvent(_ -> countEvent());
    sandbox.observe(
        new ExpressionObserver() {
          @Override
          public void onVariable(String name) {
            if (allowance.masked().has(name)) maskedReads.add(name);
          }

          @Override
          public void onUnrepeatable() {
            wasUnrepeatable = true;
          }

          @Override
          public void onClock() {
            hasReadClock = true;
            wasUnrepeatable |= distrustsClock;
          }
        });
  }

  private void countEvent() {
    if (++eventCount > MAX_EVENTS) throw NotReplayable.tooLarge();
  }

  /// Starts the instance.
  ///
  /// @param businessId empty for none
  /// @return whether the models have such a start event
  boolean start(Input.Start start, String businessId) {
    Command command = startCommand(start, businessId);
    if (command == null) return false;
    process(command, 0);
    for (Event event : events) {
      if (event instanceof ElementActivating(Place place, _, _)
          && place.scopeKey() == 0
          && place.definition().bpmnProcessId().equals(start.at().processId())) {
        tracer = new Tracer(place.key(), start.at(), allowance);
        follow();
        return true;
      }
    }
    return false;
  }

  private @Nullable Command startCommand(Input.Start start, String businessId) {
    String processId = start.at().processId();
    JsonObject variables = start.variables();
    return switch (start.trigger()) {
      case NONE ->
          new CreateProcessInstance(processId, -1, -1, variables, null, Tenants.DEFAULT)
              .with(List.of(), businessId.isEmpty() ? null : InstanceDetails.NONE.with(businessId));
      case MESSAGE ->
          new PublishMessage(
              start.name(), start.correlationKey(), 0, "", variables, Tenants.DEFAULT, businessId);
      case SIGNAL -> new BroadcastSignal(start.name(), variables, Tenants.DEFAULT);
      case CONDITION ->
          new EvaluateConditional(
              variables,
              sandbox.state().processes().latest(processId, Tenants.DEFAULT).key(),
              Tenants.DEFAULT);
      case TIMER -> {
        for (StartTimer timer : sandbox.state().startTimers().of(processId, Tenants.DEFAULT))
          if (timer
              .definition()
              .model()
              .element(timer.start().element())
              .id()
              .equals(start.startEventId())) yield new TimerCommand.FireTimer(timer.key());
        yield null;
      }
    };
  }

  /// The command for an input; `null` if nothing waits for it.
  ///
  /// @param shiftMs how much later than in the recording the input's element has started
  @Nullable Delivery deliveryOf(Input input, long shiftMs) {
    if (input instanceof Input.Message message) return deliveryOf(message);
    if (input instanceof Input.Signal signal) return deliveryOf(signal);
    Node node = tracer().active(input.at());
    Command command = node == null ? null : commandFor(input, node, shiftMs);
    return node == null || command == null ? null : new Delivery(node, command);
  }

  private @Nullable Command commandFor(Input input, Node node, long shiftMs) {
    return switch (input) {
      case Input.CompleteJob done -> {
        Job job = first(jobs(node), each -> isOpen(each) && each.origin().kind() == done.kind());
        if (job != null)
          yield new JobCommand.CompleteJob(job.key(), done.variables(), done.result());
        // A changed model may implement the same user task in the other way.
        yield done.kind() == JobKind.BPMN_ELEMENT ? completeTask(node, done.variables()) : null;
      }
      case Input.ThrowError error -> {
        Job job = first(jobs(node), each -> isOpen(each) && isWork(each.origin().kind()));
        yield job == null
            ? null
            : new JobCommand.ThrowError(
                job.key(), error.code(), error.message(), error.variables());
      }
      case Input.CompleteTask done -> completeTask(node, done.variables());
      case Input.FireTimer fired -> {
        Timer timer =
            first(
                timers(node),
                each ->
                    node.element(each.event()).id().equals(fired.eventId())
                        && each.start().dueAtMs() == fired.dueAtMs() + shiftMs);
        yield timer == null ? null : new TimerCommand.FireTimer(timer.key());
      }
      case Input.SetVariables set ->
          new VariableCommand.SetVariables(node.key(), set.variables(), true);
      case Input.ResolveIncident _ -> {
        List<Incident> incidents = incidents(node);
        yield incidents.isEmpty()
            ? null
            : new IncidentCommand.ResolveIncident(incidents.getFirst().key());
      }
      case Input.ActivateActivities activate ->
          new AdHocCommand.ActivateActivities(
              node.key(), activate.activities(), activate.endsRest());
      case Input.Cancel _ -> new CancelProcessInstance(node.key());
      case Input.Start _, Input.Message _, Input.Signal _ -> null;
    };
  }

  private @Nullable Command completeTask(Node node, JsonObject variables) {
    UserTask task = openTask(node);
    return task == null ? null : new CompleteUserTask(task.key(), variables, "");
  }

  private @Nullable Delivery deliveryOf(Input.Message message) {
    for (Node node : tracer().active())
      for (ProcessSubscription each : messageSubscriptions(node))
        if (each.start().messageName().equals(message.name())
            && each.start().correlationKey().equals(message.correlationKey()))
          return new Delivery(
              node,
              new PublishMessage(
                  message.name(),
                  message.correlationKey(),
                  0,
                  "",
                  message.variables(),
                  Tenants.DEFAULT,
                  ""));
    return null;
  }

  private @Nullable Delivery deliveryOf(Input.Signal signal) {
    for (Node node : tracer().active())
      for (SignalSubscription each : signalSubscriptions(node))
        if (each.start().signalName().equals(signal.name()))
          return new Delivery(
              node, new BroadcastSignal(signal.name(), signal.variables(), Tenants.DEFAULT));
    return null;
  }

  /// Moves the clock and runs a command.
  ///
  /// @param atMs epoch milliseconds; an earlier time leaves the clock as it is
  /// @param seed the same seed gives the same random values
  /// @return whether the engine has accepted it
  boolean deliver(Delivery delivery, long atMs, long seed) {
    sandbox.skipTo(atMs);
    tracer().enter(delivery.receiver().address);
    boolean isAccepted = process(delivery.command(), seed);
    follow();
    return isAccepted;
  }

  private boolean process(Command command, long seed) {
    wasUnrepeatable = false;
    sandbox.reseed(seed);
    boolean isAccepted = !(sandbox.process(command) instanceof Rejection);
    events = sandbox.events();
    return isAccepted;
  }

  private void follow() {
    for (Event event : events) tracer().apply(event, nowMs());
    // A message or signal may also have started instances, which could take later messages.
    for (long key : tracer().takeStrangers()) sandbox.process(new CancelProcessInstance(key));
  }

  /// The events of the last input.
  List<Event> events() {
    return events;
  }

  /// Whether an expression has depended on chance or on `camunda` during the last input.
  boolean wasUnrepeatable() {
    return wasUnrepeatable;
  }

  /// Whether any expression has read the current time.
  boolean hasReadClock() {
    return hasReadClock;
  }

  /// From now on, the current time counts as unrepeatable.
  void distrustClock() {
    distrustsClock = true;
  }

  Set<String> maskedReads() {
    return maskedReads;
  }

  long nowMs() {
    return sandbox.nowMs();
  }

  /// Only after [#start] has succeeded.
  Tracer tracer() {
    return requireNonNull(tracer);
  }

  Trace trace() {
    return tracer().trace(allowance.masked()::mask);
  }

  /// Of an active element instance.
  ElementInstance state(Node node) {
    return sandbox.state().elements().get(node.key());
  }

  List<Job> jobs(Node node) {
    return parts(node, PartKind.JOB, Job.class);
  }

  /// `null` unless the element has a user task that can be completed now.
  @Nullable UserTask openTask(Node node) {
    return first(parts(node, PartKind.USER_TASK, UserTask.class), task -> task.waiting() == null);
  }

  List<Timer> timers(Node node) {
    return parts(node, PartKind.TIMER, Timer.class);
  }

  List<ProcessSubscription> messageSubscriptions(Node node) {
    return parts(node, PartKind.MESSAGE_SUBSCRIPTION, ProcessSubscription.class);
  }

  List<SignalSubscription> signalSubscriptions(Node node) {
    return parts(node, PartKind.SIGNAL_SUBSCRIPTION, SignalSubscription.class);
  }

  List<Incident> incidents(Node node) {
    return parts(node, PartKind.INCIDENT, Incident.class);
  }

  private <P extends Part> List<P> parts(Node node, PartKind kind, Class<P> type) {
    ElementInstance holder = state(node);
    if (holder.part(kind) == 0) return List.of();
    var parts = new ArrayList<P>();
    for (long key : holder.parts(kind))
      parts.add(type.cast(sandbox.state().elements().parts(kind).get(key)));
    return parts;
  }

  static boolean isOpen(Job job) {
    return job.incidentKey() == 0;
  }

  private static boolean isWork(JobKind kind) {
    return kind == JobKind.BPMN_ELEMENT || kind == JobKind.AD_HOC_SUB_PROCESS;
  }

  static <T> @Nullable T first(List<T> items, Predicate<T> test) {
    for (T item : items) if (test.test(item)) return item;
    return null;
  }
}
