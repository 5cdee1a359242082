package io.skep.analysis.explain;

import static io.skep.analysis.past.HistoryReader.number;
import static io.skep.analysis.past.HistoryReader.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.analysis.past.HistoryReader;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Tally;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.TimerFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.WaitReason;
import io.skep.domain.view.WaitStateFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.domain.view.value.ElementInstanceState;
import io.skep.domain.view.value.IncidentState;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.domain.view.value.UserTaskState;
import io.skep.port.in.query.WaitReasons;
import io.skep.port.in.query.WaitReasons.Relation;
import io.skep.port.in.query.WaitReasons.Report;
import io.skep.port.in.query.WaitReasons.Subject;
import io.skep.port.in.query.WaitReasons.Wait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Collects the wait reasons of some elements of a running instance from the history.
final class InstanceWaits {
  private final HistoryReader reader;
  private final Hit instance;
  private final Map<Long, Waiter> waiters = new LinkedHashMap<>();
  private final boolean isTruncated;

  /// @param keys see [WaitReasons#of]
  InstanceWaits(HistoryReader reader, Hit instance, List<Long> keys) {
    this.reader = reader;
    this.instance = instance;
    Condition wanted =
        Condition.all(
            activeElements(),
            ElementInstanceFields.TYPE.compare(Operator.NOT_EQUAL, BpmnElementType.PROCESS),
            keys.isEmpty()
                ? Condition.ALWAYS
                : ElementInstanceFields.ELEMENT_INSTANCE_KEY.in(keys));
    List<Hit> elements =
        reader.first(Entity.ELEMENT_INSTANCE, wanted, WaitReasons.MAX_ELEMENTS + 1);
    isTruncated = elements.size() > WaitReasons.MAX_ELEMENTS;
    for (Hit element : elements.subList(0, Math.min(elements.size(), WaitReasons.MAX_ELEMENTS)))
      add(
          new Waiter(
              element.id(),
              text(ElementInstanceFields.ELEMENT_ID, element),
              requireNonNull(ElementInstanceFields.TYPE.of(element)),
              requireNonNullElse(ElementInstanceFields.HAS_INCIDENT.of(element), false)));
    if (keys.isEmpty() || keys.contains(instance.id())) {
      String processId = text(ProcessInstanceFields.PROCESS_DEFINITION_ID, instance);
      add(new Waiter(instance.id(), processId, BpmnElementType.PROCESS, false));
    }
  }

  private void add(Waiter waiter) {
    waiters.put(waiter.key, waiter);
  }

  /// @param restraint the pause, hold or safe mode that applies to the process; `null` if none does
  Report report(JobWaits jobs, AttachedEvents events, Joins joins, @Nullable WaitReason restraint) {
    if (waiters.isEmpty()) return new Report(List.of(), false);
    readIncidents();
    read(
        Entity.JOB,
        JobFields.ELEMENT_INSTANCE_KEY,
        Condition.all(own(JobFields.PROCESS_INSTANCE_KEY), JobFields.END_TIME.exists(false)),
        (waiter, job) -> waiter.add(jobs.of(job), new Subject(Entity.JOB, job)));
    readUserTasks();
    readChildInstances();
    readMessages();
    readTimers();
    read(
        Entity.WAIT_STATE,
        WaitStateFields.ELEMENT_INSTANCE_KEY,
        own(WaitStateFields.PROCESS_INSTANCE_KEY),
        InstanceWaits::addWaitState);
    readChildElements();
    boolean isSuspended =
        ProcessInstanceFields.STATE.of(instance) == ProcessInstanceState.SUSPENDED;
    Set<String> bodyIds = events.isEmpty() ? Set.of() : multiInstanceIds();
    var all = new ArrayList<Wait>();
    for (Waiter waiter : waiters.values()) {
      if (isSuspended && waiter.key == instance.id()) waiter.add(WaitReason.SUSPENDED, null);
      if (restraint != null && isRestrained(waiter, restraint)) waiter.add(restraint, null);
      addStructure(waiter, joins);
      if (waiter.isSubscribed)
        events
            .of(waiter.elementId, waiter.type, bodyIds.contains(waiter.elementId), waiter.children)
            .forEach((eventId, reason) -> waiter.addEvent(eventId, reason, null));
      all.addAll(waiter.waits);
    }
    return new Report(all, isTruncated);
  }

  /// The IDs of the active multi-instance activities.
  private Set<String> multiInstanceIds() {
    var tally =
        new Tally(
            Entity.ELEMENT_INSTANCE,
            Condition.all(
                activeElements(),
                ElementInstanceFields.TYPE.equalTo(BpmnElementType.MULTI_INSTANCE_BODY)),
            List.of(ElementInstanceFields.ELEMENT_ID),
            null);
    var ids = new HashSet<String>();
    for (Tally.Group group : reader.count(tally))
      ids.add(String.valueOf(group.values().getFirst()));
    return ids;
  }

  private void readIncidents() {
    read(
        Entity.INCIDENT,
        IncidentFields.ELEMENT_INSTANCE_KEY,
        Condition.all(
            own(IncidentFields.PROCESS_INSTANCE_KEY),
            IncidentFields.STATE.equalTo(IncidentState.ACTIVE)),
        (waiter, incident) -> {
          String type = String.valueOf(IncidentFields.ERROR_TYPE.of(incident));
          waiter.add(WaitReason.incident(type, text(IncidentFields.ERROR_MESSAGE, incident)), null);
          if (number(IncidentFields.JOB_KEY, incident) <= 0) waiter.isSubscribed = false;
        });
    // A call activity also has the incidents of its child instance.
    for (Waiter waiter : waiters.values())
      if (waiter.hasIncident && waiter.waits.isEmpty()) waiter.add(WaitReason.INCIDENT, null);
  }

  private void readUserTasks() {
    read(
        Entity.USER_TASK,
        UserTaskFields.ELEMENT_INSTANCE_KEY,
        Condition.all(
            own(UserTaskFields.PROCESS_INSTANCE_KEY), UserTaskFields.COMPLETION_DATE.exists(false)),
        (waiter, task) -> waiter.add(reasonOfTask(task), new Subject(Entity.USER_TASK, task)));
  }

  private static WaitReason reasonOfTask(Hit task) {
    if (UserTaskFields.STATE.of(task) != UserTaskState.CREATED)
      return WaitReason.USER_TASK_LISTENER;
    WaitReason reason =
        WaitReason.userTask(
            text(UserTaskFields.ASSIGNEE, task),
            requireNonNullElse(UserTaskFields.CANDIDATE_USERS.of(task), List.of()),
            requireNonNullElse(UserTaskFields.CANDIDATE_GROUPS.of(task), List.of()));
    Long dueMs = UserTaskFields.DUE_DATE.of(task);
    return dueMs == null ? reason : reason.withTime("due ", dueMs);
  }

  private void readChildInstances() {
    if (waiters.values().stream().noneMatch(each -> each.type == BpmnElementType.CALL_ACTIVITY))
      return;
    read(
        Entity.PROCESS_INSTANCE,
        ProcessInstanceFields.PARENT_ELEMENT_INSTANCE_KEY,
        Condition.all(
            own(ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY),
            ProcessInstanceFields.END_DATE.exists(false)),
        (waiter, child) -> {
          String name = text(ProcessInstanceFields.PROCESS_DEFINITION_NAME, child);
          String id = text(ProcessInstanceFields.PROCESS_DEFINITION_ID, child);
          waiter.add(
              WaitReason.CHILD_INSTANCE.with("process " + (name.isEmpty() ? id : name)),
              new Subject(Entity.PROCESS_INSTANCE, child));
        });
  }

  private void readMessages() {
    Condition open =
        Condition.all(
            own(MessageSubscriptionFields.PROCESS_INSTANCE_KEY),
            MessageSubscriptionFields.IS_OPEN.equalTo(true));
    TypedField<Long> owner = MessageSubscriptionFields.ELEMENT_INSTANCE_KEY;
    for (Hit each : findIfSupported(Entity.MESSAGE_SUBSCRIPTION, owner, open))
      waiterOf(owner, each)
          .addEvent(
              text(MessageSubscriptionFields.ELEMENT_ID, each),
              WaitReason.message(
                  text(MessageSubscriptionFields.MESSAGE_NAME, each),
                  text(MessageSubscriptionFields.CORRELATION_KEY, each)),
              new Subject(Entity.MESSAGE_SUBSCRIPTION, each));
  }

  private void readTimers() {
    TypedField<Long> owner = TimerFields.ELEMENT_INSTANCE_KEY;
    var timers =
        new ArrayList<>(
            findIfSupported(Entity.TIMER, owner, own(TimerFields.PROCESS_INSTANCE_KEY)));
    timers.sort(Comparator.comparingLong(timer -> number(TimerFields.DUE_DATE, timer)));
    for (Hit timer : timers)
      waiterOf(owner, timer)
          .addEvent(
              text(TimerFields.ELEMENT_ID, timer),
              WaitReason.timer(
                  number(TimerFields.DUE_DATE, timer), number(TimerFields.REPETITIONS, timer)),
              new Subject(Entity.TIMER, timer));
  }

  /// Adds what has no search of its own, and what the searches before did not return.
  private static void addWaitState(Waiter waiter, Hit state) {
    String eventId = text(WaitStateFields.ELEMENT_ID, state);
    JsonObject details = JsonObject.parse(text(WaitStateFields.DETAILS, state).getBytes(UTF_8));
    WaitReason reason =
        switch (requireNonNull(WaitStateFields.WAIT_STATE_TYPE.of(state))) {
          case JOB -> null;
          case USER_TASK ->
              waiter.has(Entity.USER_TASK, eventId) ? null : WaitReason.HIDDEN_USER_TASK;
          case MESSAGE ->
              waiter.has(Entity.MESSAGE_SUBSCRIPTION, eventId)
                  ? null
                  : WaitReason.message(
                      member(details, "messageName"), member(details, "correlationKey"));
          case TIMER ->
              waiter.has(Entity.TIMER, eventId)
                  ? null
                  : WaitReason.timer(Long.parseLong(member(details, "dueDate")), 1);
          case SIGNAL -> WaitReason.signal(member(details, "signalName"));
          case CONDITION -> WaitReason.condition(member(details, "expression"));
          case AD_HOC_ACTIVATION -> WaitReason.AD_HOC_ACTIVATION;
          case BUFFERED_MESSAGES -> WaitReason.BUFFERED_MESSAGES;
        };
    if (reason == null) return;
    // Only an event-based gateway has wait states for other elements than itself.
    if (waiter.type == BpmnElementType.EVENT_BASED_GATEWAY) waiter.addEvent(eventId, reason, null);
    else waiter.add(reason, null);
  }

  private void readChildElements() {
    TypedField<Long> scope = ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY;
    var tally =
        new Tally(
            Entity.ELEMENT_INSTANCE,
            Condition.all(activeElements(), scope.in(waiters.keySet())),
            List.of(scope, ElementInstanceFields.ELEMENT_ID),
            null);
    for (Tally.Group group : reader.count(tally))
      requireNonNull(waiters.get(scope.typed(group.values().getFirst())))
          .children
          .add(String.valueOf(group.values().getLast()));
  }

  /// Queued steps are not in the history, so an element without another reason is taken to have
  /// one. A hold does not stop an instance that waits for something else.
  private boolean isRestrained(Waiter waiter, WaitReason restraint) {
    if (waiter.key == instance.id() && restraint.code() != WaitReason.Code.PROCESS_HELD)
      return true;
    // Only a pause stops a token at a call activity. Otherwise the caller may not read its child.
    return !waiter.hasOwnReason()
        && waiter.children.isEmpty()
        && (waiter.type != BpmnElementType.CALL_ACTIVITY
            || restraint.code() == WaitReason.Code.PROCESS_PAUSED);
  }

  /// Adds what follows from the element's type if it has no reason of its own.
  private void addStructure(Waiter waiter, Joins joins) {
    if (waiter.hasOwnReason()) return;
    if (!waiter.children.isEmpty()) {
      waiter.add(WaitReason.CHILD_ELEMENTS, null);
      return;
    }
    switch (waiter.type) {
      // The caller may not read the child instance.
      case CALL_ACTIVITY -> waiter.add(WaitReason.CHILD_INSTANCE, null);
      // A token at a join is not an element instance.
      case PROCESS, SUB_PROCESS, EVENT_SUB_PROCESS ->
          waiter.add(WaitReason.join(joins.waitingIn(instance.id(), waiter.key)), null);
      default -> {}
    }
  }

  private void read(
      Entity entity, TypedField<Long> owner, Condition condition, BiConsumer<Waiter, Hit> add) {
    for (Hit hit : find(entity, owner, condition)) add.accept(waiterOf(owner, hit), hit);
  }

  private List<Hit> find(Entity entity, TypedField<Long> owner, Condition condition) {
    return reader.all(entity, Condition.all(condition, owner.in(waiters.keySet())));
  }

  /// During an upgrade, a leader may not know the search. The wait states then stand in for it.
  private List<Hit> findIfSupported(Entity entity, TypedField<Long> owner, Condition condition) {
    return HistoryReader.ifSupported(() -> find(entity, owner, condition));
  }

  private Waiter waiterOf(TypedField<Long> owner, Hit hit) {
    return requireNonNull(waiters.get(number(owner, hit)));
  }

  private Condition own(TypedField<Long> processInstanceKey) {
    return processInstanceKey.equalTo(instance.id());
  }

  private Condition activeElements() {
    return Condition.all(
        own(ElementInstanceFields.PROCESS_INSTANCE_KEY),
        ElementInstanceFields.STATE.equalTo(ElementInstanceState.ACTIVE));
  }

  /// A string or number of a wait state's details as text; empty if it is absent or null.
  private static String member(JsonObject details, String name) {
    int index = details.indexOf(name);
    if (index < 0) return "";
    byte[] value = details.value(index);
    if (value[0] == '"') return Json.unquote(value);
    return value[0] == 'n' ? "" : new String(value, UTF_8);
  }

  /// An active element instance, or the process instance, with the reasons found so far.
  private static final class Waiter {
    final long key;
    final String elementId;
    final BpmnElementType type;
    final boolean hasIncident;
    final List<Wait> waits = new ArrayList<>();

    /// The IDs of the active elements directly inside it.
    final Set<String> children = new HashSet<>();

    /// False if an incident may have stopped it before it subscribed to its attached events.
    boolean isSubscribed = true;

    Waiter(long key, String elementId, BpmnElementType type, boolean hasIncident) {
      this.key = key;
      this.elementId = elementId;
      this.type = type;
      this.hasIncident = hasIncident;
    }

    void add(WaitReason reason, @Nullable Subject subject) {
      addEvent(elementId, reason, subject);
    }

    void addEvent(String eventId, WaitReason reason, @Nullable Subject subject) {
      Relation other =
          type == BpmnElementType.EVENT_BASED_GATEWAY ? Relation.ALTERNATIVE : Relation.ATTACHED;
      Relation relation = eventId.equals(elementId) ? Relation.OWN : other;
      waits.add(new Wait(key, elementId, eventId, relation, reason, subject));
    }

    boolean hasOwnReason() {
      return waits.stream().anyMatch(each -> each.relation() != Relation.ATTACHED);
    }

    boolean has(Entity entity, String eventId) {
      for (Wait wait : waits) {
        Subject subject = wait.subject();
        if (subject != null && subject.entity() == entity && wait.eventId().equals(eventId))
          return true;
      }
      return false;
    }
  }
}
