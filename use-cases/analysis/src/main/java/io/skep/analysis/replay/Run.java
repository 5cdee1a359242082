package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.replay.Input.OfElement;
import io.skep.analysis.replay.Input.OfIncident;
import io.skep.analysis.replay.Input.OfJob;
import io.skep.analysis.replay.Input.OfMessage;
import io.skep.analysis.replay.Input.OfSignal;
import io.skep.analysis.replay.Input.OfTask;
import io.skep.analysis.replay.Input.OfTimer;
import io.skep.analysis.replay.Tracer.Node;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.admin.clock.ClockCommand.MoveClock;
import io.skep.domain.engine.admin.clock.ClockSetting;
import io.skep.domain.engine.admin.clustervariable.ClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.incident.Incident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.message.MessageCommand;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent.MessageCorrelated;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.usertask.UserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ExpressionObserver;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.value.CauseType;
import io.skep.domain.view.value.IncidentErrorType;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One process instance in a sandbox of its own. It turns inputs into commands, and gives
/// expressions the recorded random numbers, keys and cluster variables. Timers fire only on
/// request.
///
/// All methods that run a command throw [NotReplayable] if the run exceeds a limit.
final class Run implements ExpressionObserver {
  /// Of all signals that are inputs.
  static final long SIGNAL_KEY = 1;

  private static final int MAX_EVENTS = 300_000;

  /// A command for the element instance that waits for it.
  ///
  /// @param key of the job, task, timer, incident or element instance
  /// @param input `null` if the command is not a recorded one
  record Delivery(Node receiver, long key, Command command, @Nullable Input input) {}

  final Sandbox sandbox;
  final Tracer tracer;

  private final Inputs inputs;
  private final OtherVersions versions;
  private final Allowance allowance;
  private final @Nullable PastEvaluations evaluations;
  private final Set<String> maskedReads = new HashSet<>();
  private final Iterator<Long> draws;

  /// The keys of process instances in the history, by their keys in the sandbox.
  private final Map<Long, Long> shownKeys = new HashMap<>();

  private final Map<String, Iterator<Long>> unusedKeys = new HashMap<>();

  /// The messages in the buffer by key, and those that an element has taken from there.
  private final Map<Long, Input> buffered = new HashMap<>();

  private final Set<Input> taken = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<Input> delivered = Collections.newSetFromMap(new IdentityHashMap<>());

  /// Until when each message stays in the buffer, epoch milliseconds.
  private final IdentityHashMap<Input, Long> bufferedUntilMs = new IdentityHashMap<>();

  private final List<String> processIds;
  private int eventCount;

  Run(
      ProcessReader models,
      List<Resource> files,
      OtherVersions versions,
      Inputs inputs,
      Allowance allowance,
      @Nullable PastEvaluations evaluations) {
    this.inputs = inputs;
    this.versions = versions;
    this.allowance = allowance;
    this.evaluations = evaluations;
    draws = inputs.draws().iterator();
    inputs.instanceKeys().forEach((id, keys) -> unusedKeys.put(id, keys.iterator()));
    sandbox = new Sandbox(models, inputs.all().getFirst().atMs(), 0);
    versions.deploy(sandbox, files);
    if (!(sandbox.deploy(files) instanceof Answer.ResourcesDeployed deployed))
      throw new NotReplayable(
          Obstacle.MODEL_UNAVAILABLE, "The models of the instance cannot be deployed together.");
    processIds = deployed.processes().stream().map(DeployedProcess::bpmnProcessId).toList();
    inputs.clusterVariables().forEach(this::set);
    tracer = new Tracer(sandbox, allowance);
    sandbox.limitMemory(allowance);
    sandbox.observe(this);
    sandbox.onEvent(
        event -> {
          if (++eventCount > MAX_EVENTS) throw NotReplayable.exceeds(MAX_EVENTS, "events in a run");
          assignKey(event);
          if (event instanceof MessageCorrelated message
              && buffered.containsKey(message.messageKey()))
            taken.add(buffered.get(message.messageKey()));
        });
  }

  private void set(CreateClusterVariable variable) {
    for (ClusterVariable old : sandbox.state().clusterVariables().all())
      if (old.name().equals(variable.name()) && old.tenantId().equals(variable.tenantId())) {
        if (!Arrays.equals(old.value(), variable.value()))
          sandbox.process(
              new ClusterVariableCommand.UpdateClusterVariable(
                  old.name(), variable.value(), old.tenantId()));
        return;
      }
    sandbox.process(variable);
  }

  /// Starts the instance.
  ///
  /// @return whether the models have such a start
  boolean start() {
    Input start = inputs.all().getFirst();
    prepare(start, start.atMs());
    return process(start.command().apply(0));
  }

  /// The command for an input; `null` if nothing waits for it.
  ///
  /// @param shiftMs how much later than in the recording the input's element has started
  @Nullable Delivery deliveryOf(Input input, long shiftMs) {
    Node node = receiverOf(input);
    if (node == null || hasTaken(input)) return null;
    long key =
        switch (input.target()) {
          case OfElement _, OfMessage _ -> node.key();
          case OfSignal _ -> SIGNAL_KEY;
          case OfJob(JobKind kind, _) ->
              keyOf(
                  jobs(node),
                  job ->
                      job.origin().kind() == kind
                          && (isOpen(job) || input.type() == CauseType.JOB_UPDATE));
          case OfTask _ -> keyOf(openTask(node));
          case OfIncident(var type) ->
              keyOf(incidents(node), each -> IncidentErrorType.of(each.created().type()) == type);
          case OfTimer(String eventId, long dueAtMs, _) ->
              keyOf(
                  timers(node),
                  each ->
                      node.element(each.event()).id().equals(eventId)
                          && (dueAtMs == 0 || each.start().dueAtMs() == dueAtMs + shiftMs));
        };
    if (key != 0) return new Delivery(node, key, input.command().apply(key), input);
    // A user task may be implemented as a job, or may be that in only one of the models.
    long jobKey = keyOf(jobs(node), job -> job.type().equals(UserJobTask.JOB_TYPE));
    if (jobKey != 0 && input.type() == CauseType.TASK_ASSIGNMENT)
      return new Delivery(node, jobKey, input.command().apply(jobKey), input);
    if (jobKey != 0 && input.type() == CauseType.TASK_COMPLETION)
      return new Delivery(
          node, jobKey, new JobCommand.CompleteJob(jobKey, input.variables()), input);
    boolean isResult =
        input.type() == CauseType.JOB_COMPLETION
            && input.target() instanceof OfJob job
            && job.kind() == JobKind.BPMN_ELEMENT;
    UserTask task = isResult ? openTask(node) : null;
    return task != null
        ? new Delivery(
            node, task.key(), new CompleteUserTask(task.key(), input.variables(), ""), input)
        : null;
  }

  /// A message or signal goes to any element that waits for it.
  private @Nullable Node receiverOf(Input input) {
    Predicate<Node> waits =
        switch (input.target()) {
          case OfMessage message -> node -> waitsFor(node, message);
          case OfSignal(String name) ->
              node ->
                  signalSubscriptions(node).stream()
                      .anyMatch(each -> each.start().signalName().equals(name));
          default -> null;
        };
    Node recorded = tracer.active(input.at());
    if (waits == null || (recorded != null && waits.test(recorded))) return recorded;
    return tracer.active().stream().filter(waits).findFirst().orElse(null);
  }

  private boolean waitsFor(Node node, OfMessage message) {
    return messageSubscriptions(node).stream()
        .map(ProcessSubscription::start)
        .anyMatch(
            each ->
                each.messageName().equals(message.name())
                    && each.correlationKey().equals(message.correlationKey()));
  }

  /// Whether an element would take a message at once. Other processes have had it before.
  private boolean isAwaited(OfMessage message) {
    return tracer.active().stream()
        .filter(node -> message.processIds().contains(node.address().processId()))
        .anyMatch(node -> waitsFor(node, message) && !isSuspended(node));
  }

  /// Delivers an input to the original models.
  ///
  /// @return the input as [#asRecorded] gives it; `null` unless it has taken effect
  @Nullable Input deliverRecorded(Input input) {
    if (hasTaken(input)) return input;
    Delivery delivery = deliveryOf(input, 0);
    if (delivery == null) return null;
    Input exact = asRecorded(input, delivery);
    return exact != null && deliver(delivery, input.atMs()) ? exact : null;
  }

  /// For the original models: returns the input with the date of its timer, or `null` if it belongs
  /// to a global listener, or to a timer that the engine has fired while it caught up.
  private @Nullable Input asRecorded(Input input, Delivery delivery) {
    if (input.target() instanceof OfJob(JobKind kind, String type) && kind.isTaskListener())
      return sandbox.state().jobs().get(delivery.key()).type().equals(type) ? input : null;
    if (!(input.target() instanceof OfTimer(String eventId, _, boolean isManual))) return input;
    long dueAtMs = sandbox.state().timers().get(delivery.key()).start().dueAtMs();
    return isManual || dueAtMs <= input.atMs()
        ? input.with(new OfTimer(eventId, dueAtMs, dueAtMs > input.atMs()))
        : null;
  }

  /// Whether an element has taken this message from the buffer.
  private boolean hasTaken(Input input) {
    return taken.contains(input);
  }

  /// Moves the clock and runs a command.
  ///
  /// @param atMs epoch milliseconds; an earlier time leaves the clock as it is
  /// @return whether the engine has accepted it
  boolean deliver(Delivery delivery, long atMs) {
    Input input = delivery.input();
    prepare(input, atMs);
    tracer.enter(delivery.receiver());
    return process(
        input != null && input.target() instanceof OfMessage message
            ? publication(
                input.variables(), message, delivery.receiver().address().processId(), nowMs())
            : delivery.command());
  }

  /// Buffers the messages that the command will find, so that they take effect in the middle of it.
  private void prepare(@Nullable Input input, long atMs) {
    long untilMs = Math.max(atMs, nowMs());
    var messages = new ArrayList<Input>();
    if (input != null) {
      delivered.add(input);
      input.context().clusterVariables().forEach(this::set);
      messages.addAll(input.context().buffered());
    }
    if (!inputs.earlyMessages().isEmpty()) {
      for (Input each : inputs.all())
        if (each.target() instanceof OfMessage message
            && inputs.earlyMessages().getOrDefault(message.key(), Long.MAX_VALUE) <= untilMs
            && !delivered.contains(each)) messages.add(each);
      messages.sort(Comparator.comparingLong(each -> ((OfMessage) each.target()).key()));
    }
    for (Input each : messages) buffer(each, untilMs);
    sandbox.skipTo(atMs);
  }

  private void buffer(Input input, long untilMs) {
    if (hasTaken(input) || !(input.target() instanceof OfMessage message) || isAwaited(message))
      return;
    if (bufferedUntilMs.getOrDefault(input, 0L) >= untilMs) return;
    bufferedUntilMs.put(input, untilMs);
    // Its time decides the order among due timers, and may be before the latest input.
    long publishedMs =
        inputs
            .earlyMessages()
            .getOrDefault(
                message.key(), message.publishedMs() == 0 ? nowMs() : message.publishedMs());
    sandbox.process(new MoveClock(new ClockSetting(true, Math.min(publishedMs, untilMs))));
    if (sandbox.process(publication(input.variables(), message, "", untilMs))
        instanceof Answer.Done(long key)) buffered.put(key, input);
    sandbox.process(new MoveClock(ClockSetting.MACHINE));
  }

  /// The command that gives an element the message that it waits for. It is not buffered.
  Command publicationFor(Node node, ProcessSubscription subscription, JsonObject variables) {
    var start = subscription.start();
    var message = new OfMessage(0, start.messageName(), start.correlationKey(), Set.of(), 0);
    return publication(variables, message, node.address().processId(), nowMs());
  }

  /// An imported message starts no instance, and reaches only the processes that should get it.
  private Command publication(
      JsonObject variables, OfMessage message, String receiverId, long atMs) {
    List<String> others =
        processIds.stream()
            .filter(id -> !id.equals(receiverId) && !message.processIds().contains(id))
            .toList();
    return new MessageCommand.ImportMessage(
        message.name(),
        message.correlationKey(),
        atMs + 1,
        "",
        variables,
        Tenants.DEFAULT,
        "",
        others);
  }

  private boolean process(Command command) {
    boolean isAccepted = !(sandbox.process(command) instanceof Rejection);
    tracer.apply(sandbox.events(), nowMs());
    // A thrown signal may have started other instances, which could take later messages.
    for (long key : tracer.takeStrangers()) sandbox.process(new CancelProcessInstance(key));
    return isAccepted;
  }

  @Override
  public void onVariable(String name, byte @Nullable [] value) {
    byte[] mask = MaskedVariables.MASK_JSON.getBytes(UTF_8);
    MaskedVariables masked = allowance.masked();
    // A mapped copy can have any name.
    boolean isMasked =
        value != null && (masked.has(name) || (!masked.isEmpty() && Arrays.equals(value, mask)));
    if (isMasked) maskedReads.add(name);
    if (evaluations != null) evaluations.read(name, isMasked ? mask : value, allowance);
  }

  /// Further numbers come from the sandbox's seed, because the recorded one must stay unknown.
  @Override
  public long random(long drawn) {
    long number = draws.hasNext() ? draws.next() : drawn;
    if (evaluations != null) evaluations.drew(number);
    return number;
  }

  @Override
  public long shownKey(long key) {
    if (!shownKeys.containsKey(key)) sandbox.eventsOfTurn().forEach(this::assignKey);
    return shownKeys.getOrDefault(key, key);
  }

  @Override
  public long calledProcess(String processId, long definitionKey) {
    return versions.nextProcess(sandbox, processId, definitionKey);
  }

  @Override
  public long calledDecision(String decisionId, long decisionKey) {
    return versions.nextDecision(sandbox, decisionId, decisionKey);
  }

  private void assignKey(Event event) {
    if (!(event instanceof ElementActivating(Place place, _, _)) || place.scopeKey() != 0) return;
    Iterator<Long> keys =
        unusedKeys.getOrDefault(place.definition().bpmnProcessId(), Collections.emptyIterator());
    shownKeys.computeIfAbsent(place.key(), own -> keys.hasNext() ? keys.next() : own);
  }

  @Override
  public void onResult(Expression expression, long scopeKey, Evaluation result) {
    if (evaluations != null)
      evaluations.evaluated(expression, () -> tracer.node(scopeKey), nowMs());
  }

  @Override
  public void onResult(DecisionOutcome result) {
    if (evaluations != null) evaluations.discard();
  }

  Set<String> maskedReads() {
    return maskedReads;
  }

  long nowMs() {
    return sandbox.nowMs();
  }

  Trace trace() {
    return tracer.trace;
  }

  /// Of an active element instance.
  ElementInstance state(Node node) {
    return sandbox.state().elements().get(node.key());
  }

  boolean isSuspended(Node node) {
    return sandbox.state().elements().get(node.place().processInstanceKey()).isSuspended();
  }

  List<Job> jobs(Node node) {
    return sandbox.parts(state(node), PartKind.JOB, Job.class);
  }

  /// `null` unless the element has a user task that can be completed now.
  @Nullable UserTask openTask(Node node) {
    return first(
        sandbox.parts(state(node), PartKind.USER_TASK, UserTask.class),
        task -> task.waiting() == null);
  }

  List<Timer> timers(Node node) {
    return sandbox.parts(state(node), PartKind.TIMER, Timer.class);
  }

  List<ProcessSubscription> messageSubscriptions(Node node) {
    return sandbox.parts(state(node), PartKind.MESSAGE_SUBSCRIPTION, ProcessSubscription.class);
  }

  List<SignalSubscription> signalSubscriptions(Node node) {
    return sandbox.parts(state(node), PartKind.SIGNAL_SUBSCRIPTION, SignalSubscription.class);
  }

  List<Incident> incidents(Node node) {
    return sandbox.parts(state(node), PartKind.INCIDENT, Incident.class);
  }

  static boolean isOpen(Job job) {
    return job.incidentKey() == 0;
  }

  /// 0 if no part passes the test.
  private static <P extends Part> long keyOf(List<P> parts, Predicate<P> test) {
    return keyOf(first(parts, test));
  }

  private static long keyOf(@Nullable Part part) {
    return part == null ? 0 : part.key();
  }

  static <T> @Nullable T first(List<T> items, Predicate<T> test) {
    for (T item : items) if (test.test(item)) return item;
    return null;
  }
}
