package io.skep.analysis.replay;

import static io.skep.analysis.past.HistoryReader.number;
import static io.skep.analysis.past.HistoryReader.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.analysis.past.ElementRun;
import io.skep.analysis.past.Past;
import io.skep.analysis.past.PastVariable;
import io.skep.analysis.replay.Input.Target;
import io.skep.analysis.replay.Trace.Subject;
import io.skep.analysis.replay.Tracer.Node;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.DistributeSignal;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.CauseType;
import io.skep.domain.view.value.JobState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Infers the inputs of an instance that started before release 0.5, which recorded none.
///
/// An element that waits in the run gets its input when it ended in the history, with the variables
/// that changed then. There is no search for other explanations: the comparison with the history
/// rejects an instance that had further inputs.
final class InferredInputs {
  private record End(Past past, ElementRun element) {}

  private final Past root;
  private final Map<Long, Address> addresses;
  private final Run run;

  /// The keys of the element instances that the run may not have started yet.
  private final TreeSet<Long> unstarted;

  /// The codes of the errors that workers have thrown, by element instance.
  private final Map<Long, String> errorCodes = new HashMap<>();

  private final List<Input> accepted = new ArrayList<>();

  /// The key of the element instance that followed the variables which the latest input created.
  private long claimedUntil;

  private InferredInputs(Past root, Map<Long, Address> addresses, Run run) {
    this.root = root;
    this.addresses = addresses;
    this.run = run;
    unstarted = new TreeSet<>(addresses.keySet());
  }

  /// Starts the run, and delivers each input that it finds.
  ///
  /// @return those that the run has accepted, beginning with `start`
  static List<Input> deliver(Input start, Past root, Map<Long, Address> addresses, Run run) {
    var inferred = new InferredInputs(root, addresses, run);
    inferred.accepted.add(start);
    if (run.start()) inferred.deliverAll();
    return inferred.accepted;
  }

  private void deliverAll() {
    var ends = new ArrayList<End>();
    for (Past past : root.withCalled()) {
      past.runs().values().forEach(element -> ends.add(new End(past, element)));
      for (Hit job : past.jobs())
        if (JobFields.STATE.of(job) == JobState.ERROR_THROWN)
          errorCodes.put(
              number(JobFields.ELEMENT_INSTANCE_KEY, job), text(JobFields.ERROR_CODE, job));
    }
    ends.sort(
        Comparator.comparingLong((End end) -> end.element.endMs())
            .thenComparingLong(end -> end.element.key()));
    for (End end : ends) {
      Trace.Step step = run.trace().steps().get(addressOf(end.element));
      Input input = step != null && step.hasEnded() ? null : inputOf(end);
      if (input == null) continue;
      // Variables have no time of creation, so they could belong to either of two inputs.
      if (claimedUntil != 0 && claimedUntil == nextKeyAfter(0)) return;
      boolean createsVariables = !createdBy(end).isEmpty();
      claimedUntil = createsVariables ? nextKeyAfter(end.element.key()) : 0;
      deliver(input);
    }
    ElementRun process = root.process();
    if (!process.isCompleted())
      deliver(
          input(
              CauseType.CANCELLATION,
              process,
              addressOf(process),
              new Input.OfElement(),
              JsonObject.empty(),
              CancelProcessInstance::new));
  }

  private Address addressOf(ElementRun element) {
    return requireNonNull(addresses.get(element.key()));
  }

  private void deliver(Input input) {
    Input exact = run.deliverRecorded(input);
    if (exact != null) accepted.add(exact);
  }

  /// `null` if nothing waits for an input that ends the element.
  private @Nullable Input inputOf(End end) {
    ElementRun element = end.element;
    Node own = run.tracer.active(addressOf(element));
    Job job = own == null ? null : Run.first(run.jobs(own), Run::isOpen);
    String errorCode = errorCodes.get(element.key());
    if (job != null
        && job.origin().kind() == JobKind.BPMN_ELEMENT
        && (element.isCompleted() || errorCode != null)) {
      JsonObject result = errorCode == null ? payloadOf(end, own) : JsonObject.empty();
      return input(
          errorCode == null ? CauseType.JOB_COMPLETION : CauseType.JOB_ERROR,
          element,
          addressOf(element),
          new Input.OfJob(JobKind.BPMN_ELEMENT, job.type()),
          result,
          key ->
              errorCode == null
                  ? new CompleteJob(key, result)
                  : new ThrowError(key, errorCode, "", result));
    }
    if (!element.isCompleted()) return null;
    if (own != null && run.openTask(own) != null) {
      JsonObject result = payloadOf(end, own);
      return input(
          CauseType.TASK_COMPLETION,
          element,
          own.address(),
          new Input.OfTask(),
          result,
          key -> new CompleteUserTask(key, result, ""));
    }
    for (Node holder : own != null ? List.of(own) : run.tracer.active()) {
      Input event = eventOf(end, holder);
      if (event != null) return event;
    }
    return null;
  }

  /// The timer, message or signal with which an element instance waits for the ended event.
  private @Nullable Input eventOf(End end, Node holder) {
    ElementRun element = end.element;
    String id = element.elementId();
    Address at = holder.address();
    if (!at.processId().equals(addressOf(element).processId())) return null;
    for (var timer : run.timers(holder))
      if (holder.element(timer.event()).id().equals(id))
        return input(
            CauseType.TIMER,
            element,
            at,
            new Input.OfTimer(id, 0, true),
            JsonObject.empty(),
            FireTimer::new);
    for (var each : run.messageSubscriptions(holder)) {
      if (!holder.element(each.event()).id().equals(id)) continue;
      JsonObject payload = payloadOf(end, holder);
      String name = each.start().messageName();
      String key = each.start().correlationKey();
      return input(
          CauseType.MESSAGE,
          element,
          at,
          new Input.OfMessage(element.key(), name, key, Set.of(at.processId()), 0),
          payload,
          _ -> new PublishMessage(name, key, 0, "", payload, Tenants.DEFAULT));
    }
    for (var each : run.signalSubscriptions(holder)) {
      if (!holder.element(each.event()).id().equals(id)) continue;
      JsonObject payload = payloadOf(end, holder);
      String name = each.start().signalName();
      return input(
          CauseType.SIGNAL,
          element,
          at,
          new Input.OfSignal(name),
          payload,
          key -> new DistributeSignal(key, name, payload, Tenants.DEFAULT));
    }
    return null;
  }

  private static Input input(
      CauseType type,
      ElementRun ended,
      Address at,
      Target target,
      JsonObject payload,
      LongFunction<Command> command) {
    var context = new Input.Context(List.of(), List.of());
    return new Input(type, ended.endMs(), at, target, payload, command, context);
  }

  /// With output mappings, the variables of an input are local, and the others are mapped.
  ///
  /// @param inModel any element instance of the same process
  private JsonObject payloadOf(End end, @Nullable Node inModel) {
    ElementRun element = end.element;
    boolean isMapped =
        requireNonNull(inModel).place().definition().model().elements().stream()
            .anyMatch(
                each -> each.id().equals(element.elementId()) && each.node().outputs() != null);
    var payload = new LinkedHashMap<String, byte[]>();
    List<PastVariable> created = createdBy(end);
    for (PastVariable variable : end.past.variables()) {
      if ((isMapped && variable.scopeKey() != element.key()) || isCollection(end, variable))
        continue;
      int next = valuesSoFar(variable);
      if (next == 0 ? created.contains(variable) : isReplacedBy(element, variable, next - 1))
        payload.putIfAbsent(variable.name(), variable.value(next).getBytes(UTF_8));
    }
    return JsonObject.of(payload);
  }

  /// The variables that the run lacks, and that are older than the next element instance.
  private List<PastVariable> createdBy(End end) {
    long nextKey = nextKeyAfter(end.element.key());
    return end.past.variables().stream()
        .filter(each -> each.key() < nextKey && valuesSoFar(each) == 0 && !isCollection(end, each))
        .toList();
  }

  /// The key of the next element instance that the run has not started.
  private long nextKeyAfter(long key) {
    for (var keys = unstarted.tailSet(key, false).iterator(); keys.hasNext(); keys.remove()) {
      long next = keys.next();
      if (!run.trace().steps().containsKey(addresses.get(next))) return next;
    }
    return Long.MAX_VALUE;
  }

  private boolean isCollection(End end, PastVariable variable) {
    return end.past.scopesOf(end.element).stream()
        .anyMatch(scope -> run.trace().isCollection(addressOf(scope), variable.name()));
  }

  private int valuesSoFar(PastVariable variable) {
    Address scope = addresses.get(variable.scopeKey());
    int count = 0;
    while (scope != null
        && run.trace().values().containsKey(new Subject(scope, variable.name(), true, count)))
      count++;
    return count;
  }

  private static boolean isReplacedBy(ElementRun element, PastVariable variable, int index) {
    if (index >= variable.formerValues().size()) return false;
    Hit former = variable.formerValues().get(index);
    return number(VariableValueFields.REPLACED_DATE, former) == element.endMs()
        && text(VariableValueFields.ELEMENT_ID, former).equals(element.elementId());
  }
}
