package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.analysis.memory.AnalysisMemory;
import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.CorrelatedMessageSubscriptionFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.TaskEntryFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.ApiJobKind;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.domain.view.value.ElementInstanceState;
import io.skep.domain.view.value.IncidentErrorType;
import io.skep.domain.view.value.JobListenerEventType;
import io.skep.domain.view.value.JobState;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/// Reads the history of a batch of instances with one search for each kind of item.
final class PastReader {
  private static final int MAX_ROWS = 50_000;

  /// Of one search.
  private static final int MAX_KEYS = 500;

  private final Searches searches;
  private final Share memory;
  private final long maxBytes;

  /// By the key of each process instance, called ones included.
  private final Map<Long, Past> owners = new HashMap<>();

  private final Set<Long> withTasks = new HashSet<>();
  private final Set<Long> withDecisions = new HashSet<>();
  private final List<Past.Element> calls = new ArrayList<>();

  /// The element instances of user tasks and jobs, by their keys.
  private final Map<Long, Long> elementKeys = new HashMap<>();

  private int rows;

  private PastReader(Searches searches, Share memory, long maxBytes) {
    this.memory = memory;
    this.maxBytes = maxBytes;
    this.searches = searches;
  }

  /// @param instances ended instances
  /// @param memory an empty share for the history
  /// @return in the same order
  /// @throws NotReplayable if the batch has to be divided: it is too large to hold in memory, or
  ///   one of its instances has called another
  static List<Past> read(Searches searches, List<Hit> instances, Share memory) {
    // An instance must not lack memory for its runs because of the others in its batch.
    long maxBytes = memory.limitBytes() / (instances.size() > 1 ? 4 : 1);
    var reader = new PastReader(searches, memory, maxBytes);
    List<Past> pasts = instances.stream().map(Past::new).toList();
    for (Past past : pasts) reader.addInstance(past, past.instance);
    reader.readElements();
    reader.readVariables();
    reader.readWork();
    return pasts;
  }

  static NotReplayable incomplete() {
    return new NotReplayable(
        Obstacle.INCOMPLETE_HISTORY,
        "A part of the instance is missing: the history has a gap, or a called instance was deleted or erased, or you may not read it.");
  }

  private void addInstance(Past past, Hit instance) {
    owners.put(instance.id(), past);
    var element =
        new Past.Element(
            instance.id(),
            number(ProcessInstanceFields.PARENT_ELEMENT_INSTANCE_KEY, instance),
            instance.id(),
            text(ProcessInstanceFields.PROCESS_DEFINITION_ID, instance),
            number(ProcessInstanceFields.PROCESS_DEFINITION_KEY, instance),
            number(ProcessInstanceFields.START_DATE, instance),
            requireNonNullElse(ProcessInstanceFields.END_DATE.of(instance), Past.NEVER),
            ProcessInstanceFields.STATE.of(instance) == ProcessInstanceState.COMPLETED);
    past.add(element);
    if (ProcessInstanceFields.IMPORT_SOURCE.of(instance) != null)
      refuse(
          past,
          new NotReplayable(
              Obstacle.IMPORTED, "The instance was imported, so the history lacks its beginning."));
    if (element.startMs() == 0) refuse(past, incomplete());
  }

  /// Reads one level of calls after another.
  private void readElements() {
    for (List<Long> level = List.copyOf(owners.keySet()); !level.isEmpty(); ) {
      int known = calls.size();
      each(
          Entity.ELEMENT_INSTANCE,
          ElementInstanceFields.PROCESS_INSTANCE_KEY,
          level,
          this::addElement);
      List<Long> callers =
          calls.stream().skip(known).map(Past.Element::processInstanceKey).distinct().toList();
      var called = new ArrayList<Long>();
      each(
          Entity.PROCESS_INSTANCE,
          ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY,
          callers,
          (past, instance) -> {
            // In a recursive process, a called instance can be in the batch itself.
            if (owners.containsKey(instance.id())) throw NotReplayable.tooLarge();
            addInstance(past, instance);
            called.add(instance.id());
          });
      level = called;
    }
    for (Past.Element call : calls) {
      Past past = requireNonNull(owners.get(call.processInstanceKey()));
      if (call.isCompleted() && past.children(call.key()).isEmpty()) refuse(past, incomplete());
    }
  }

  private void addElement(Past past, Hit hit) {
    long instanceKey = number(ElementInstanceFields.PROCESS_INSTANCE_KEY, hit);
    var element =
        new Past.Element(
            hit.id(),
            requireNonNullElse(
                ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY.of(hit), instanceKey),
            instanceKey,
            text(ElementInstanceFields.ELEMENT_ID, hit),
            number(ElementInstanceFields.PROCESS_DEFINITION_KEY, hit),
            number(ElementInstanceFields.START_DATE, hit),
            requireNonNullElse(ElementInstanceFields.END_DATE.of(hit), Past.NEVER),
            ElementInstanceFields.STATE.of(hit) == ElementInstanceState.COMPLETED);
    past.add(element);
    if (element.definitionKey() != past.element(instanceKey).definitionKey())
      refuse(past, Interventions.migrated());
    if (element.startMs() == 0) refuse(past, incomplete());
    BpmnElementType type = ElementInstanceFields.TYPE.of(hit);
    if (type == BpmnElementType.CALL_ACTIVITY) calls.add(element);
    if (type == BpmnElementType.USER_TASK) withTasks.add(instanceKey);
    if (type == BpmnElementType.BUSINESS_RULE_TASK) withDecisions.add(instanceKey);
  }

  private void readVariables() {
    var formerValues = new HashMap<Long, List<Hit>>();
    each(
        Entity.VARIABLE_VALUE,
        VariableValueFields.PROCESS_INSTANCE_KEY,
        owners.keySet(),
        (_, hit) ->
            formerValues
                .computeIfAbsent(
                    number(VariableValueFields.VARIABLE_KEY, hit), _ -> new ArrayList<>())
                .add(hit));
    each(
        Entity.VARIABLE,
        VariableFields.PROCESS_INSTANCE_KEY,
        owners.keySet(),
        (past, hit) -> past.add(variable(hit, formerValues.getOrDefault(hit.id(), List.of()))));
  }

  /// A former value has the time and the element of the update that replaced it.
  private Past.Variable variable(Hit hit, List<Hit> formerValues) {
    String name = text(VariableFields.NAME, hit);
    long scopeKey = number(VariableFields.SCOPE_KEY, hit);
    String value = text(VariableFields.VALUE, hit);
    var updates = new ArrayList<Past.Update>();
    // One mask replaces another, which changes nothing in a run.
    if (!searches.scope().masked().has(name)) {
      for (Hit former : formerValues.reversed()) {
        updates.add(
            new Past.Update(
                former.id(),
                hit.id(),
                scopeKey,
                name,
                number(VariableValueFields.REPLACED_DATE, former),
                VariableValueFields.ELEMENT_ID.of(former),
                value));
        value = text(VariableValueFields.VALUE, former);
      }
    }
    return new Past.Variable(hit.id(), scopeKey, name, value, updates.reversed());
  }

  private void readWork() {
    Set<Long> all = owners.keySet();
    each(Entity.JOB, JobFields.PROCESS_INSTANCE_KEY, all, this::addJob);
    each(Entity.INCIDENT, IncidentFields.PROCESS_INSTANCE_KEY, all, PastReader::addIncident);
    each(
        Entity.CORRELATED_MESSAGE_SUBSCRIPTION,
        CorrelatedMessageSubscriptionFields.PROCESS_INSTANCE_KEY,
        all,
        PastReader::addMessage);
    each(
        Entity.USER_TASK,
        UserTaskFields.PROCESS_INSTANCE_KEY,
        withTasks,
        (_, hit) -> elementKeys.put(hit.id(), number(UserTaskFields.ELEMENT_INSTANCE_KEY, hit)));
    each(Entity.TASK_ENTRY, TaskEntryFields.PROCESS_INSTANCE_KEY, withTasks, this::addTaskEntry);
    each(
        Entity.DECISION_INSTANCE,
        DecisionInstanceFields.PROCESS_INSTANCE_KEY,
        withDecisions,
        (past, hit) ->
            past.decisionRequirementsKeys.add(
                number(DecisionInstanceFields.DECISION_REQUIREMENTS_KEY, hit)));
  }

  private void addJob(Past past, Hit hit) {
    long elementKey = number(JobFields.ELEMENT_INSTANCE_KEY, hit);
    elementKeys.put(hit.id(), elementKey);
    past.add(
        new Past.Job(
            hit.id(),
            elementKey,
            kindOf(hit),
            number(JobFields.CREATION_TIME, hit),
            requireNonNullElse(JobFields.END_TIME.of(hit), Past.NEVER),
            requireNonNullElse(JobFields.STATE.of(hit), JobState.CREATED),
            text(JobFields.ERROR_CODE, hit),
            text(JobFields.ERROR_MESSAGE, hit)));
  }

  private static JobKind kindOf(Hit job) {
    for (JobKind kind : JobKind.ALL)
      if (ApiJobKind.of(kind) == JobFields.KIND.of(job)
          && JobListenerEventType.of(kind) == JobFields.LISTENER_EVENT_TYPE.of(job)) return kind;
    return JobKind.BPMN_ELEMENT;
  }

  private static void addIncident(Past past, Hit hit) {
    past.add(
        new Past.Incident(
            hit.id(),
            number(IncidentFields.ELEMENT_INSTANCE_KEY, hit),
            number(IncidentFields.JOB_KEY, hit),
            requireNonNullElse(IncidentFields.ERROR_TYPE.of(hit), IncidentErrorType.UNKNOWN),
            number(IncidentFields.CREATION_TIME, hit)));
  }

  private static void addMessage(Past past, Hit hit) {
    past.add(
        new Past.Message(
            hit.id(),
            number(CorrelatedMessageSubscriptionFields.ELEMENT_INSTANCE_KEY, hit),
            text(CorrelatedMessageSubscriptionFields.ELEMENT_ID, hit),
            text(CorrelatedMessageSubscriptionFields.CORRELATION_KEY, hit),
            number(CorrelatedMessageSubscriptionFields.CORRELATION_TIME, hit)));
  }

  /// A draft has the key of an element instance, and is left out.
  private void addTaskEntry(Past past, Hit hit) {
    Long elementKey = elementKeys.get(hit.id());
    String variables = TaskEntryFields.VARIABLES.of(hit);
    if (elementKey != null && variables != null)
      past.taskEntries.put(elementKey, JsonObject.ofCanonical(variables.getBytes(UTF_8)));
  }

  private void each(
      Entity entity, TypedField<Long> owner, Collection<Long> keys, BiConsumer<Past, Hit> taker) {
    List<Long> all = List.copyOf(keys);
    for (int from = 0; from < all.size(); from += MAX_KEYS)
      searches.forEach(
          entity,
          owner.in(all.subList(from, Math.min(all.size(), from + MAX_KEYS))),
          entity != Entity.DECISION_INSTANCE,
          hit -> {
            count(hit);
            taker.accept(requireNonNull(owners.get(number(owner, hit))), hit);
          });
  }

  private void count(Hit hit) {
    if (++rows > MAX_ROWS
        || !memory.tryTake(AnalysisMemory.bytesOf(hit))
        || memory.bytes() > maxBytes) throw NotReplayable.tooLarge();
  }

  private static void refuse(Past past, NotReplayable obstacle) {
    if (past.obstacle == null) past.obstacle = obstacle;
  }

  /// 0 if the field has no value.
  static long number(TypedField<Long> field, Hit hit) {
    return requireNonNullElse(field.of(hit), 0L);
  }

  /// Empty if the field has no value.
  static String text(TypedField<String> field, Hit hit) {
    return requireNonNullElse(field.of(hit), "");
  }
}
