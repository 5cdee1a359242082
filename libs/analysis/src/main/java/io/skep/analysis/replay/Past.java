package io.skep.analysis.replay;

import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.IncidentErrorType;
import io.skep.domain.view.value.JobState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// What the history has of one ended process instance and of the instances that it called.
///
/// All of it comes from one partition, so keys give the order in which items were created. Times
/// are epoch milliseconds.
final class Past {
  /// The end time of something that has not ended.
  static final long NEVER = Long.MAX_VALUE;

  /// Something that got a key when it was created.
  sealed interface Item {
    long key();
  }

  /// An item whose time of creation is known. A variable's is not.
  sealed interface Timed extends Item {
    long startMs();

    long elementKey();
  }

  /// An element instance or a process instance.
  ///
  /// @param parentKey its scope, or the call activity of a called process instance
  record Element(
      long key,
      long parentKey,
      long processInstanceKey,
      String id,
      long definitionKey,
      long startMs,
      long endMs,
      boolean isCompleted)
      implements Timed {
    @Override
    public long elementKey() {
      return key;
    }

    boolean isProcess() {
      return key == processInstanceKey;
    }
  }

  /// @param value the JSON with which it was created
  record Variable(long key, long scopeKey, String name, String value, List<Update> updates)
      implements Item {}

  /// @param number orders all updates of the partition
  /// @param elementId the element that was running when the value changed; `null` if none was
  /// @param value the new JSON
  record Update(
      long number,
      long variableKey,
      long scopeKey,
      String name,
      long timeMs,
      @Nullable String elementId,
      String value) {}

  /// @param errorCode of the last error that a worker threw; empty if none did
  record Job(
      long key,
      long elementKey,
      JobKind kind,
      long startMs,
      long endMs,
      JobState state,
      String errorCode,
      String errorMessage)
      implements Timed {}

  /// @param jobKey 0 unless it belongs to a job
  record Incident(long key, long elementKey, long jobKey, IncidentErrorType type, long startMs)
      implements Timed {}

  /// A correlated message.
  ///
  /// @param elementKey the element instance that waited for it; 0 if it started the instance
  record Message(
      long number, long elementKey, String eventId, String correlationKey, long timeMs) {}

  private record Child(long parentKey, String id) {}

  final Hit instance;

  /// The items that a run has to create, by key.
  final NavigableMap<Long, Item> items = new TreeMap<>();

  /// By number.
  final NavigableMap<Long, Update> updates = new TreeMap<>();

  /// What users entered to complete tasks, by the key of the element instance.
  final Map<Long, JsonObject> taskEntries = new HashMap<>();

  final Set<Long> definitionKeys = new TreeSet<>();
  final Set<Long> decisionRequirementsKeys = new TreeSet<>();

  /// Why the instance cannot be replayed, if the history already shows that.
  @Nullable NotReplayable obstacle;

  private final Map<Long, Element> elements = new HashMap<>();
  private final Map<Long, List<Element>> children = new HashMap<>();
  private final Map<Child, List<Element>> childrenById = new HashMap<>();
  private final Map<Long, List<Variable>> variables = new HashMap<>();
  private final Map<Child, Variable> variablesByName = new HashMap<>();
  private final Map<Long, List<Job>> jobs = new HashMap<>();
  private final Map<Long, List<Incident>> incidents = new HashMap<>();
  private final Map<Long, List<Message>> messages = new HashMap<>();

  Past(Hit instance) {
    this.instance = instance;
  }

  // Each kind must be added in the order of its keys, and jobs before incidents.

  void add(Element element) {
    items.put(element.key(), element);
    elements.put(element.key(), element);
    append(children, element.parentKey(), element);
    append(childrenById, new Child(element.parentKey(), element.id()), element);
    if (element.isProcess()) definitionKeys.add(element.definitionKey());
  }

  void add(Variable variable) {
    items.put(variable.key(), variable);
    append(variables, variable.scopeKey(), variable);
    variablesByName.put(new Child(variable.scopeKey(), variable.name()), variable);
    for (Update update : variable.updates()) updates.put(update.number(), update);
  }

  void add(Job job) {
    if (isReplayed(job.kind())) items.put(job.key(), job);
    append(jobs, job.elementKey(), job);
  }

  void add(Incident incident) {
    // Exhausted retries depend on the worker and not on the model, so they are not replayed.
    if (incident.jobKey() != 0 && incident.type() != IncidentErrorType.UNHANDLED_ERROR_EVENT)
      return;
    if (followsFromModel(incident.type()) && !isOfTaskChange(incident))
      items.put(incident.key(), incident);
    append(incidents, incident.elementKey(), incident);
  }

  /// Whether an incident held up a listener of an assignment or update, which a run need not make.
  private boolean isOfTaskChange(Incident incident) {
    Job next = Run.first(jobs(incident.elementKey()), job -> job.key() > incident.key());
    return next != null
        && (next.kind() == JobKind.ASSIGNING_LISTENER || next.kind() == JobKind.UPDATING_LISTENER);
  }

  void add(Message message) {
    append(messages, message.elementKey(), message);
  }

  /// Task listeners complete at once in a replay, unless they delay a termination. The history does
  /// not have the assignments and updates that cause most of them.
  static boolean isReplayed(JobKind kind) {
    return !kind.isTaskListener() || kind == JobKind.CANCELING_LISTENER;
  }

  /// The other types depend on what was deployed at the time, so a run need not raise them.
  private static boolean followsFromModel(IncidentErrorType type) {
    return switch (type) {
      case IO_MAPPING_ERROR,
          EXTRACT_VALUE_ERROR,
          CONDITION_ERROR,
          UNHANDLED_ERROR_EVENT,
          DECISION_EVALUATION_ERROR ->
          true;
      default -> false;
    };
  }

  private static <K, V> void append(Map<K, List<V>> lists, K key, V value) {
    lists.computeIfAbsent(key, _ -> new ArrayList<>(2)).add(value);
  }

  Element root() {
    return element(instance.id());
  }

  Element element(long key) {
    Element element = elements.get(key);
    if (element == null) throw PastReader.incomplete();
    return element;
  }

  /// Its scope or call activity; `null` for the root.
  @Nullable Element parentOf(Element element) {
    return element.key() == instance.id() ? null : element(element.parentKey());
  }

  /// Whether an element sees the variables of a scope.
  boolean sees(Element element, long scopeKey) {
    for (Element at = element; ; at = element(at.parentKey())) {
      if (at.key() == scopeKey) return true;
      if (at.isProcess()) return false;
    }
  }

  /// Whether an element is this one or runs within it, also through call activities.
  boolean contains(Element outer, long elementKey) {
    for (Element at = element(elementKey); at != null; at = parentOf(at))
      if (at.key() == outer.key()) return true;
    return false;
  }

  List<Element> children(long parentKey) {
    return children.getOrDefault(parentKey, List.of());
  }

  List<Element> children(long parentKey, String id) {
    return childrenById.getOrDefault(new Child(parentKey, id), List.of());
  }

  List<Variable> variables(long scopeKey) {
    return variables.getOrDefault(scopeKey, List.of());
  }

  @Nullable Variable variable(long scopeKey, String name) {
    return variablesByName.get(new Child(scopeKey, name));
  }

  List<Job> jobs(long elementKey) {
    return jobs.getOrDefault(elementKey, List.of());
  }

  List<Incident> incidents(long elementKey) {
    return incidents.getOrDefault(elementKey, List.of());
  }

  List<Message> messages(long elementKey) {
    return messages.getOrDefault(elementKey, List.of());
  }
}
