package io.skep.mover.camunda8.draft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An element instance that has not ended, or a process instance. A reader fills in what its source
/// provides.
public final class Visit {
  public static final String PROCESS = "PROCESS";
  public static final String BODY = "MULTI_INSTANCE_BODY";
  public static final String AD_HOC_ACTIVATION = "AD_HOC_SUB_PROCESS_INNER_INSTANCE";

  /// By their names in the instance format.
  public enum State {
    ACTIVATING,
    ACTIVE,
    COMPLETING,
    TERMINATING
  }

  /// A timer or a subscription.
  ///
  /// @param list `timers`, `messages` or `signals`
  /// @param json as the instance format has it
  public record Wait(String list, ObjectNode json) {}

  /// An incident that is open.
  ///
  /// @param jobKey 0 or less if it is not about a job
  public record Incident(long key, String type, String message, long jobKey) {}

  /// A token that waits at a join.
  ///
  /// @param flowId a flow that ends at the gateway
  public record Token(String gatewayId, String flowId) {}

  /// An event that has occurred, and has not been entered yet.
  public record Trigger(String elementId, JsonNode variables) {}

  public final long key;
  public final String type;
  public final @Nullable Visit scope;
  public String elementId;
  public long startedAtMs;
  public State state = State.ACTIVE;

  /// As JSON texts, by their names.
  public final Map<String, String> variables = new LinkedHashMap<>();

  public final Map<Long, Wait> waits = new LinkedHashMap<>();

  /// Whether a timer that does not interrupt and is not among the [#waits] has run out.
  public boolean knowsTimers;

  public final Map<Long, Incident> incidents = new LinkedHashMap<>();
  public final List<Token> tokens = new ArrayList<>();

  /// Ids of completed activities that can be undone, the oldest first.
  public final List<String> compensable = new ArrayList<>();

  public @Nullable Job job;
  public @Nullable Task task;

  /// The kinds of the jobs that it has completed, such as `START_LISTENER`, with how many.
  public final Map<String, Integer> doneJobs = new LinkedHashMap<>();

  /// The process instance that it has called and that still runs; else 0.
  public long calledKey;

  /// The event that ends or interrupts it, and that by which it has begun.
  public @Nullable Trigger ending;

  public @Nullable Trigger beginning;

  public final Loop loop = new Loop();
  final Map<Long, Visit> children = new LinkedHashMap<>();

  Visit(long key, String elementId, String type, long startedAtMs, @Nullable Visit scope) {
    this.key = key;
    this.elementId = elementId;
    this.type = type;
    this.startedAtMs = startedAtMs;
    this.scope = scope;
  }

  /// Those that have not ended, in the order in which they were entered.
  public Collection<Visit> children() {
    return children.values();
  }

  public boolean isBody() {
    return type.equals(BODY);
  }

  /// The number of its item in a multi-instance, from 1; 0 if it has none.
  public int loopCounter() {
    String counter = variables.getOrDefault("loopCounter", "");
    return counter.matches("\\d{1,7}") ? Integer.parseInt(counter) : 0;
  }

  /// The variables that it sees and that an expression may name, as they are now.
  public Map<String, String> seenBy(String expression) {
    var seen = new LinkedHashMap<String, String>();
    for (Visit at = this; at != null; at = at.scope)
      at.variables.forEach(
          (name, value) -> {
            if (expression.contains(name)) seen.putIfAbsent(name, value);
          });
    return seen;
  }
}
