package io.skep.analysis.replay;

import static io.skep.analysis.past.HistoryReader.number;
import static io.skep.analysis.past.HistoryReader.text;
import static io.skep.analysis.replay.CauseOrder.timeOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.past.Past;
import io.skep.analysis.past.PastVariable;
import io.skep.analysis.replay.Input.Context;
import io.skep.analysis.replay.Input.OfElement;
import io.skep.analysis.replay.Input.OfIncident;
import io.skep.analysis.replay.Input.OfJob;
import io.skep.analysis.replay.Input.OfMessage;
import io.skep.analysis.replay.Input.OfSignal;
import io.skep.analysis.replay.Input.OfTask;
import io.skep.analysis.replay.Input.OfTimer;
import io.skep.analysis.replay.Input.Target;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.operation.restart.OriginalStart;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.AssignBusinessId;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobDecisionCommand;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand;
import io.skep.domain.engine.process.timer.TimerChange;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.process.timer.TimerCommand.RescheduleTimer;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.ApiJobKind;
import io.skep.domain.view.value.CausePayload;
import io.skep.domain.view.value.CauseType;
import io.skep.domain.view.value.JobListenerEventType;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Turns the causes of an instance and of those that it called into [Inputs], by the rules in
/// `docs/internals/formats.md`.
final class InputReader {
  /// What each draw adds to the seed of a [SplittableRandom], and its inverse modulo 2^64.
  private static final long SEED_STEP = 0x9E3779B97F4A7C15L;

  private static final long STEP_INVERSE = 0xF1DE83E19937733DL;

  private final Past root;
  private final long rootKey;
  private final Map<Long, Address> addresses;
  private final Map<Long, PastVariable> variables = new HashMap<>();
  private final Map<Long, Hit> targets = new HashMap<>();

  /// The signals that are no further input: it threw them itself, or has already received them.
  private final Set<Long> signalKeys = new HashSet<>();

  private final Inputs inputs =
      new Inputs(
          new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new HashMap<>(), Map.of());

  private InputReader(Past root, Map<Long, Address> addresses) {
    this.root = root;
    rootKey = root.instance().id();
    this.addresses = addresses;
    for (Past past :
        root.withCalled().stream()
            .sorted(Comparator.comparingLong(each -> each.instance().id()))
            .toList()) {
      inputs
          .instanceKeys()
          .computeIfAbsent(past.process().elementId(), _ -> new ArrayList<>())
          .add(past.instance().id());
      past.variables().forEach(variable -> variables.put(variable.key(), variable));
      for (List<Hit> hits : List.of(past.jobs(), past.incidents()))
        hits.forEach(hit -> targets.put(hit.id(), hit));
    }
  }

  /// @param addresses of all element instances, by key
  /// @throws NotReplayable if the caller may not read a cluster variable that was read
  static Inputs read(Past root, Map<Long, Address> addresses) {
    return new InputReader(root, addresses).read();
  }

  /// Only the start, for an instance that has no cause for it.
  static Inputs start(Past root, Map<Long, Address> addresses) {
    var reader = new InputReader(root, addresses);
    JsonObject initial = reader.initialVariables();
    Command start = reader.creation(initial, Members.EMPTY);
    long startMs = root.process().startMs();
    reader.add(CauseType.START, startMs, reader.rootKey, new OfElement(), initial, _ -> start);
    return reader.inputs;
  }

  private Inputs read() {
    var commands = new TreeMap<Long, List<Hit>>();
    for (Past past : root.withCalled()) {
      for (Hit cause : past.causes()) {
        commands.computeIfAbsent(commandKeyOf(cause), _ -> new ArrayList<>()).add(cause);
        signalKeys.addAll(
            detailsOf(cause).list("thrownSignalKeys", key -> Long.valueOf(Json.unquote(key))));
      }
    }
    commands.values().forEach(causes -> causes.sort(Comparator.comparingLong(Hit::id)));
    CauseOrder.of(commands.values()).forEach(this::addCommand);
    // Without its caller, nothing catches the error with which a called instance ends.
    if (isCalled() && root.process().hasEnded()) addCancellation(inputs.all().getLast().atMs());
    return inputs;
  }

  private boolean isCalled() {
    return number(ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY, root.instance()) > 0;
  }

  /// Adds the causes that one request or event had in these instances.
  private void addCommand(List<Hit> causes) {
    int first = inputs.all().size();
    var messages = new TreeMap<Long, OfMessage>();
    for (Hit cause : causes) {
      Members details = detailsOf(cause);
      CauseType type = requireNonNull(CauseFields.TYPE.of(cause));
      long targetKey = number(CauseFields.TARGET_KEY, cause);
      boolean isOfRoot = number(CauseFields.PROCESS_INSTANCE_KEY, cause) == rootKey;
      if (type == CauseType.MESSAGE) {
        var message =
            new OfMessage(
                targetKey,
                details.text("name"),
                details.text("correlationKey"),
                new HashSet<>(),
                details.has("publishedDate")
                    ? Instant.parse(details.text("publishedDate")).toEpochMilli()
                    : 0);
        // A process gets a message only once, so the same key means another process.
        if (messages.putIfAbsent(targetKey, message) == null) add(cause, type, message);
        messages
            .getOrDefault(targetKey, message)
            .processIds()
            .add(text(CauseFields.PROCESS_DEFINITION_ID, cause));
      } else if (type == CauseType.RELATED_INSTANCE) {
        // The caller can only have terminated it.
        if (isOfRoot && cause.id() == causes.getFirst().id()) addCancellation(timeOf(cause));
      } else if (type == CauseType.SIGNAL
          ? signalKeys.add(targetKey)
          : type != CauseType.CALL || isOfRoot) {
        add(cause, type, targetOf(type, cause, details));
      }
    }
    // Without an input of its own, the command has continued the previous one.
    Context context = inputs.all().get(Math.min(first, inputs.all().size() - 1)).context();
    // In the order of their keys, because one process can take a later message before another
    // process takes an earlier one.
    List<OfMessage> byKey = List.copyOf(messages.values());
    inputs.all().stream()
        .skip(first + 1L)
        .filter(input -> input.type() == CauseType.MESSAGE)
        .sorted(Comparator.comparingInt(input -> positionOf(input.target(), byKey)))
        .forEach(context.buffered()::add);
    for (Hit cause : causes)
      addClusterVariables(Members.of(CauseFields.CLUSTER_VARIABLES.of(cause)), context);
    causes.stream()
        .collect(
            Collectors.groupingBy(InputReader::commandKeyOf, TreeMap::new, Collectors.toList()))
        .values()
        .forEach(this::addDraws);
  }

  @SuppressWarnings("ReferenceEquality") // Two messages can be equal.
  private static int positionOf(Target message, List<OfMessage> all) {
    int position = 0;
    while (all.get(position) != message) position++;
    return position;
  }

  private void addCancellation(long atMs) {
    add(
        CauseType.CANCELLATION,
        atMs,
        rootKey,
        new OfElement(),
        JsonObject.empty(),
        CancelProcessInstance::new);
  }

  private void add(
      CauseType type,
      long atMs,
      long receiverKey,
      Target target,
      JsonObject payload,
      LongFunction<Command> command) {
    // A running instance may have gone on between two searches.
    Address at = addresses.get(receiverKey);
    if (at == null) return;
    var context = new Context(new ArrayList<>(), new ArrayList<>());
    inputs.all().add(new Input(type, atMs, at, target, payload, command, context));
  }

  private void add(Hit cause, CauseType type, Target target) {
    JsonObject payload =
        type == CauseType.CALL ? initialVariables() : CausePayload.of(cause).resolve(this::valueOf);
    LongFunction<Command> command = commandOf(type, cause, detailsOf(cause), payload);
    long receiverKey = type.isStart() ? rootKey : number(CauseFields.ELEMENT_INSTANCE_KEY, cause);
    long atMs = timeOf(cause);
    // A timer that was triggered late occurs after the requests that have run meanwhile.
    if (CauseOrder.momentOf(cause) != null && !inputs.all().isEmpty())
      atMs = Math.max(atMs, inputs.all().getLast().atMs());
    if (command != null) add(type, atMs, receiverKey, target, payload, command);
  }

  private byte[] valueOf(CausePayload.Stored stored) {
    PastVariable variable = variables.get(stored.variableKey());
    if (variable == null) throw Recording.incomplete();
    return variable.valueAsOf(stored.asOf()).getBytes(UTF_8);
  }

  private static long commandKeyOf(Hit cause) {
    return requireNonNullElse(CauseFields.COMMAND_KEY.of(cause), cause.id());
  }

  private static Members detailsOf(Hit cause) {
    return Members.of(CauseFields.DETAILS.of(cause));
  }

  private Target targetOf(CauseType type, Hit cause, Members details) {
    Hit target = targets.get(number(CauseFields.TARGET_KEY, cause));
    return switch (type) {
      case TASK_COMPLETION, TASK_ASSIGNMENT, TASK_UPDATE -> new OfTask();
      case TIMER, TIMER_CHANGE ->
          new OfTimer(
              text(CauseFields.ELEMENT_ID, cause),
              0,
              type != CauseType.TIMER || details.flag("isManual"));
      case SIGNAL -> new OfSignal(details.text("name"));
      case INCIDENT_RESOLUTION ->
          new OfIncident(requireNonNull(IncidentFields.ERROR_TYPE.of(known(target))));
      case JOB_COMPLETION, JOB_FAILURE, JOB_ERROR, JOB_BACKOFF_END, JOB_UPDATE ->
          new OfJob(kindOf(known(target)), text(JobFields.TYPE, known(target)));
      default -> new OfElement();
    };
  }

  private static Hit known(@Nullable Hit item) {
    if (item == null) throw Recording.incomplete();
    return item;
  }

  private static JobKind kindOf(Hit job) {
    for (JobKind kind : JobKind.ALL)
      if (ApiJobKind.of(kind) == JobFields.KIND.of(job)
          && JobListenerEventType.of(kind) == JobFields.LISTENER_EVENT_TYPE.of(job)) return kind;
    return JobKind.BPMN_ELEMENT;
  }

  /// `null` if the cause is no input. Activations and their timeouts change nothing in a process.
  private @Nullable LongFunction<Command> commandOf(
      CauseType type, Hit cause, Members details, JsonObject payload) {
    Members attributes = Members.of(CauseFields.TASK_ATTRIBUTES.of(cause));
    String action = details.text("action");
    String error = details.text("errorMessage");
    return switch (type) {
      case START, CALL -> _ -> creation(payload, details);
      case EVENT_START ->
          _ -> restart(JsonObject.empty(), details, text(CauseFields.ELEMENT_ID, cause), payload);
      case RESTART ->
          _ -> restart(payload, details, details.text("startEventId"), details.variables());
      case JOB_COMPLETION ->
          key ->
              new CompleteJob(
                  key, payload, resultOf(details, attributes), "", details.text("businessId"));
      case JOB_FAILURE ->
          key ->
              new FailJob(
                  key,
                  (int) details.number("retries"),
                  details.number("backoffMs"),
                  error,
                  payload);
      case JOB_ERROR -> key -> new ThrowError(key, details.text("errorCode"), error, payload);
      case JOB_BACKOFF_END -> JobDecisionCommand.EndBackoff::new;
      case JOB_UPDATE ->
          details.has("retries")
              ? key -> new UpdateJobRetries(key, (int) details.number("retries"))
              : null;
      case TASK_COMPLETION -> key -> new CompleteUserTask(key, payload, action);
      case TASK_ASSIGNMENT ->
          key ->
              new AssignUserTask(
                  key, attributes.text("assignee"), details.flag("allowOverride"), action);
      case TASK_UPDATE -> key -> new UpdateUserTask(key, attributes.json(), action);
      case MESSAGE ->
          _ ->
              new PublishMessage(
                  details.text("name"),
                  details.text("correlationKey"),
                  0,
                  "",
                  payload,
                  Tenants.DEFAULT);
      // Unlike a broadcast, it starts no instances.
      case SIGNAL ->
          key ->
              new SignalCommand.DistributeSignal(
                  key, details.text("name"), payload, Tenants.DEFAULT);
      case TIMER -> FireTimer::new;
      case TIMER_CHANGE ->
          key ->
              new RescheduleTimer(
                  key, new TimerChange(details.number("dueAtMs"), details.number("shiftMs")));
      case VARIABLES -> key -> new SetVariables(key, payload, details.flag("local"));
      case AD_HOC_ACTIVATION ->
          key ->
              new ActivateActivities(
                  key, activitiesOf(details), details.flag("cancelRemainingInstances"));
      case INCIDENT_RESOLUTION ->
          key -> new ResolveIncident(key, details.flag("withCurrentInputs"));
      case CANCELLATION -> CancelProcessInstance::new;
      case SUSPENSION -> SuspensionCommand.SuspendProcessInstance::new;
      case RESUMPTION -> SuspensionCommand.ResumeProcessInstance::new;
      case BUSINESS_ID -> key -> new AssignBusinessId(key, details.text("businessId"));
      case JOB_ACTIVATION, JOB_TIMEOUT, CONDITION, RELATED_INSTANCE, CONTINUATION, CATCH_UP -> null;
      case IMPORT, MODIFICATION, MIGRATION, UNKNOWN -> throw Recording.incomplete();
    };
  }

  private Command creation(JsonObject payload, Members details) {
    return new CreateProcessInstance(
            root.process().elementId(), -1, -1, payload, null, Tenants.DEFAULT)
        .with(
            details.list("startElementIds", Json::unquote),
            new InstanceDetails(
                List.of(), businessId(), details.list("terminateAfterElementIds", Json::unquote)));
  }

  /// A restart is the only command that enters any kind of start event, in one process only.
  private Command restart(
      JsonObject ofProcess, Members details, String eventId, JsonObject ofEvent) {
    return new RestartProcessInstance(
        1,
        Tenants.DEFAULT,
        root.process().elementId(),
        -1,
        0,
        ofProcess,
        details.list("startElementIds", Json::unquote),
        List.of(),
        businessId(),
        new OriginalStart(eventId, 0, "", ofEvent),
        true);
  }

  private String businessId() {
    return ProcessInstanceFields.BUSINESS_ID_AFTER_KEY.of(root.instance()) == null
        ? text(ProcessInstanceFields.BUSINESS_ID, root.instance())
        : "";
  }

  /// For a start without a payload: the variables whose keys directly follow the instance's.
  private JsonObject initialVariables() {
    var initial = new JsonObject.Builder();
    for (long key = rootKey + 1; variables.containsKey(key); key++) {
      PastVariable variable = variables.get(key);
      initial.append(variable.name(), variable.value(0).getBytes(UTF_8));
    }
    return initial.build();
  }

  private static @Nullable JobResult resultOf(Members details, Members corrections) {
    return !details.flag("hasResult")
        ? null
        : new JobResult(
            details.flag("denied"),
            details.text("deniedReason"),
            corrections.json(),
            activitiesOf(details),
            details.flag("isCompletionConditionFulfilled"),
            details.flag("cancelRemainingInstances"));
  }

  private static List<Activity> activitiesOf(Members details) {
    return details.list("activities", Members::of).stream()
        .map(each -> new Activity(each.text("elementId"), each.variables()))
        .toList();
  }

  private void addClusterVariables(Members groups, Context context) {
    if (groups.has("isHidden"))
      throw new NotReplayable(
          Obstacle.MASKED, "An expression has read a cluster variable that you may not read.");
    for (String group : groups.names()) {
      Members values = groups.object(group);
      for (String name : values.names()) {
        var variable =
            new CreateClusterVariable(
                name, values.value(name), group.equals("tenant") ? Tenants.DEFAULT : "");
        context.clusterVariables().add(variable);
        inputs.clusterVariables().addFirst(variable);
      }
    }
  }

  /// The instances of one command draw from one sequence, so the seeds give the order.
  private void addDraws(List<Hit> causes) {
    var seeds = new ArrayList<Long>();
    for (Hit cause : causes)
      for (byte[] json :
          JsonArray.items(
              requireNonNullElse(CauseFields.RANDOM_DRAWS.of(cause), "[]").getBytes(UTF_8))) {
        Members drawn = Members.of(json);
        for (long i = 0; i < drawn.number("count"); i++)
          seeds.add(Long.parseLong(drawn.text("seed")) + i * SEED_STEP);
      }
    seeds.stream()
        .sorted(Comparator.comparingLong(seed -> (seed - seeds.getFirst()) * STEP_INVERSE))
        .forEach(seed -> inputs.draws().add(new SplittableRandom(seed).nextLong()));
  }
}
