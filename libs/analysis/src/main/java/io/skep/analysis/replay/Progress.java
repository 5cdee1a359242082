package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.analysis.replay.Tracer.Node;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.job.JobEvent.JobCreated;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobOrigin;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent.MessageCorrelated;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.engine.process.variable.VariableEvent.VariableCreated;
import io.skep.domain.engine.process.variable.VariableEvent.VariableUpdated;
import io.skep.domain.view.value.IncidentErrorType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Pairs the events of a run in the original models with the items of the history, and knows which
/// items the run has yet to produce.
final class Progress {
  /// The items that the run has not created yet, by key.
  final NavigableMap<Long, Past.Item> items;

  /// The updates that the run has not made yet, by number.
  final NavigableMap<Long, Past.Update> updates;

  private final Past past;
  private final Run run;
  private final MaskedVariables masked;

  // By their keys in the sandbox.
  private final Map<Long, Past.Element> elements = new HashMap<>();
  private final Map<Long, Past.Job> jobs = new HashMap<>();
  private final Map<Long, Past.Variable> variables = new HashMap<>();

  /// The active element instances, by their keys in the history.
  private final Map<Long, Node> nodes = new HashMap<>();

  private final Set<Long> seenIncidents = new HashSet<>();
  private final Set<Long> seenMessages = new HashSet<>();
  private int matched;
  private boolean ignoresValues;
  private boolean hasFailed;

  Progress(Past past, Run run, MaskedVariables masked) {
    this.past = past;
    this.run = run;
    this.masked = masked;
    items = new TreeMap<>(past.items);
    updates = new TreeMap<>(past.updates);
    pair(run.tracer().root(), past.root());
  }

  /// Takes the events of the last input.
  ///
  /// @return whether the history has all that they show
  boolean follow() {
    for (Event event : run.events()) {
      apply(event);
      if (hasFailed) return false;
    }
    return true;
  }

  private void apply(Event event) {
    switch (event) {
      case ElementEvent.ElementActivating(Place place, _, _) when place.scopeKey() != 0 ->
          begin(place.key());
      case ElementEvent.ProcessCalled(_, long calledKey, _) -> begin(calledKey);
      case ElementEvent.ElementCompleted(Place place) -> end(place, true);
      case ElementEvent.ElementTerminated(Place place) -> end(place, false);
      case JobCreated(JobOrigin origin, _) -> create(origin);
      case IncidentCreated created -> raise(created);
      case VariableCreated created -> create(created);
      case VariableUpdated updated -> update(updated);
      case MessageCorrelated correlated -> correlate(correlated);
      default -> {}
    }
  }

  private void begin(long key) {
    Node node = run.tracer().node(key);
    if (node == null || node.parent == null) return;
    Past.Element element = nextChild(elementOf(node.parent).key(), node.element().id());
    if (element == null) hasFailed = true;
    else pair(node, element);
  }

  private void pair(Node node, Past.Element element) {
    elements.put(node.key(), element);
    nodes.put(element.key(), node);
    items.remove(element.key());
    count(element.startMs());
  }

  /// A run may be ahead of the history, but that must not make a wrong choice look promising.
  private void count(long recordedMs) {
    if (recordedMs <= run.nowMs()) matched++;
  }

  private void end(Place place, boolean isCompleted) {
    Past.Element element = elements.get(place.key());
    if (element == null) return;
    if (element.isCompleted() != isCompleted) {
      hasFailed = true;
      return;
    }
    // Nothing can create these later. The earlier a run fails, the fewer choices are in question.
    if (past.variables(element.key()).stream().anyMatch(this::isOpen)) differ();
    hasFailed |= past.children(element.key()).stream().anyMatch(this::isOpen);
    if (hasFailed) return;
    count(element.endMs());
    for (Past.Incident incident : past.incidents(element.key())) items.remove(incident.key());
    nodes.remove(element.key());
    // A run has no global listeners, and does not repeat a task's own listeners exactly.
    for (Past.Job job : past.jobs(element.key()))
      if (job.kind().isTaskListener()) items.remove(job.key());
  }

  private void create(JobOrigin origin) {
    Past.Element element = elements.get(origin.elementInstanceKey());
    if (element == null || !Past.isReplayed(origin.kind())) return;
    Past.Job job =
        Run.first(past.jobs(element.key()), each -> each.kind() == origin.kind() && isOpen(each));
    if (job == null) {
      hasFailed = origin.kind() != JobKind.CANCELING_LISTENER;
      return;
    }
    jobs.put(origin.key(), job);
    items.remove(job.key());
    count(job.startMs());
  }

  private void raise(IncidentCreated created) {
    Past.Element element = elements.get(created.elementInstanceKey());
    if (element == null) return;
    IncidentErrorType type = IncidentErrorType.of(created.type());
    Past.Incident incident =
        Run.first(
            past.incidents(element.key()),
            each -> each.type() == type && !seenIncidents.contains(each.key()));
    if (incident == null) {
      // If a called instance runs without its caller, nothing catches the errors that it throws.
      hasFailed =
          created.type() != IncidentType.UNHANDLED_ERROR_EVENT || past.root().parentKey() == 0;
      return;
    }
    seenIncidents.add(incident.key());
    items.remove(incident.key());
    count(incident.startMs());
  }

  private void create(VariableCreated created) {
    Node scope = run.tracer().node(created.scopeKey());
    if (scope == null) return;
    Past.Variable variable = past.variable(elementOf(scope).key(), created.name());
    if (variable == null) {
      differ();
      return;
    }
    items.remove(variable.key());
    if (created.name().equals(scope.element().results())) {
      // The history lacks the former values of a long output collection. Its result is compared.
      for (Past.Update update : variable.updates()) updates.remove(update.number());
    } else if (!masked.has(created.name())) {
      variables.put(created.key(), variable);
      if (!hasValue(created, variable.value())) differ();
    }
  }

  private void update(VariableUpdated updated) {
    Past.Variable variable = variables.get(updated.key());
    if (variable == null) return;
    Past.Update next = Run.first(variable.updates(), each -> updates.containsKey(each.number()));
    boolean isSame = next != null && hasValue(updated, next.value());
    if (!isSame) differ();
    if (next != null && (isSame || next.timeMs() <= run.nowMs())) updates.remove(next.number());
  }

  private static boolean hasValue(Assignment assignment, String json) {
    return assignment.document().hasValue(assignment.member(), json.getBytes(UTF_8));
  }

  /// After a value has differed for a known reason, any other value may depend on it.
  private void differ() {
    ignoresValues |= run.wasUnrepeatable() || !run.maskedReads().isEmpty();
    hasFailed = !ignoresValues;
  }

  private void correlate(MessageCorrelated correlated) {
    Node holder = run.tracer().node(correlated.elementInstanceKey());
    if (holder == null) return;
    Past.Message message =
        nextMessage(elementOf(holder), holder.element(correlated.start().event()).id());
    if (message == null) hasFailed = true;
    else seenMessages.add(message.number());
  }

  /// Whether the run has ended, and has produced everything in the history.
  boolean isComplete() {
    if (!run.tracer().hasEnded()) return false;
    for (Past.Item item : items.values())
      if (item instanceof Past.Element || (item instanceof Past.Variable && !ignoresValues))
        return false;
    return updates.isEmpty() || ignoresValues;
  }

  /// How many starts, ends, jobs and incidents agree with the history, and were not early.
  int matched() {
    return matched;
  }

  Past.Element elementOf(Node node) {
    return requireNonNull(elements.get(node.key()));
  }

  /// `null` unless the element is active in the run.
  @Nullable Node nodeOf(long pastKey) {
    return nodes.get(pastKey);
  }

  /// `null` if the history does not have the job, or it is not replayed.
  Past.@Nullable Job jobOf(long sandboxKey) {
    return jobs.get(sandboxKey);
  }

  /// Whether the run has yet to create an item.
  boolean isOpen(Past.Item item) {
    return items.containsKey(item.key());
  }

  /// Whether the run has yet to get a message.
  boolean isOpen(Past.Message message) {
    return !seenMessages.contains(message.number());
  }

  /// The first instance of an element in a scope that the run has yet to start.
  Past.@Nullable Element nextChild(long parentKey, String id) {
    List<Past.Element> all = past.children(parentKey, id);
    // They start in order, so the open ones are at the end.
    int low = 0;
    for (int high = all.size(); low < high; ) {
      int middle = (low + high) >>> 1;
      if (isOpen(all.get(middle))) high = middle;
      else low = middle + 1;
    }
    return low < all.size() ? all.get(low) : null;
  }

  Past.@Nullable Message nextMessage(Past.Element holder, String eventId) {
    return Run.first(
        past.messages(holder.key()), each -> each.eventId().equals(eventId) && isOpen(each));
  }

  /// The first item with a time that the run has yet to create.
  Past.@Nullable Timed nextTimed() {
    for (Past.Item item : items.values()) if (item instanceof Past.Timed timed) return timed;
    return null;
  }
}
