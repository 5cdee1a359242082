package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What a process instance and the instances that it called did in one run.
///
/// @param steps in the order of their starts, beginning with the process itself
/// @param values everything that workers, users and searches can see besides the path, in order
/// @param overdueUntil when timers that were already due fired or were canceled, epoch milliseconds
/// @param inputs the variables that elements got before they were activated, each with the value of
///   an outer scope that it hides
/// @param createdOverdue the timers that were already due when they were created
record Trace(
    Map<Address, Step> steps,
    List<Move> moves,
    List<Raised> incidents,
    LinkedHashMap<Subject, Value> values,
    Map<TimerId, Long> overdueUntil,
    Map<Subject, Optional<Value>> inputs,
    Set<TimerId> createdOverdue,
    Set<Evaluated> evaluated) {
  /// An element instance.
  ///
  /// @param startMs epoch milliseconds
  /// @param endMs epoch milliseconds; [Long#MAX_VALUE] if it has not ended
  record Step(Address at, Element element, long startMs, long endMs, boolean isCompleted) {
    boolean hasEnded() {
      return endMs != Long.MAX_VALUE;
    }
  }

  /// A token's way from one element to another. An element without incoming flows is reached from
  /// its scope, and a boundary event from its activity.
  ///
  /// @param flowId `null` if there is no sequence flow between them
  record Move(Address from, String toId, @Nullable String flowId) {}

  /// An incident.
  record Raised(Address at, IncidentType type, String message) {}

  /// A variable of a scope, or something that an element shows to the outside, such as `job type`.
  ///
  /// @param count how many values it has had before
  record Subject(Address at, String name, boolean isVariable, int count) {}

  /// @param writer the element that has set it
  record Value(Supplier<byte[]> bytes, Address writer) {
    /// JSON for a variable.
    String text() {
      return new String(bytes.get(), UTF_8);
    }
  }

  record TimerId(Address at, String eventId, long dueAtMs) {}

  /// A decision that was evaluated, or one of its rules that matched.
  ///
  /// @param rule its position from 1; 0 for the decision
  record Evaluated(String decisionId, int rule) {}

  Trace() {
    this(
        new LinkedHashMap<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new LinkedHashMap<>(),
        new HashMap<>(),
        new HashMap<>(),
        new HashSet<>(),
        new HashSet<>());
  }

  /// Of an output collection, a trace has only the last value. The history lacks former ones too.
  boolean isCollection(Address scope, String name) {
    Step step = steps.get(scope);
    return step != null && name.equals(step.element().results());
  }

  /// The last values in the scope of the process.
  JsonObject variables() {
    var last = new LinkedHashMap<String, byte[]>();
    Address root = steps.keySet().iterator().next();
    values.forEach(
        (subject, value) -> {
          if (subject.isVariable() && subject.at().equals(root))
            last.put(subject.name(), value.bytes().get());
        });
    return JsonObject.of(last);
  }

  /// The IDs of the elements and flows of one process.
  List<String> pathIn(String processId) {
    var ids = new LinkedHashSet<String>();
    for (Address at : steps.keySet()) if (at.processId().equals(processId)) ids.add(at.elementId());
    for (Move move : moves)
      if (move.from().processId().equals(processId) && move.flowId() != null)
        ids.add(move.flowId());
    ids.remove(processId);
    return List.copyOf(ids);
  }
}
