package io.skep.test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Assertions on a process instance. Each waits up to ten seconds until it holds, since workers and
/// timers take their time. One that fails says where the instance is and what it waits for.
public final class InstanceAssert {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final Broker broker;
  private final long key;
  private final Duration patience;

  InstanceAssert(Broker broker, long key) {
    this(broker, key, PATIENCE);
  }

  private InstanceAssert(Broker broker, long key, Duration patience) {
    this.broker = broker;
    this.key = key;
    this.patience = patience;
  }

  /// Has what follows wait so long at most.
  public InstanceAssert within(Duration patience) {
    return new InstanceAssert(broker, key, patience);
  }

  /// Elements that are completed.
  public InstanceAssert hasPassed(String... elementIds) {
    for (String id : elementIds) check("have passed '" + id + "'", seen -> seen.passed(id) > 0);
    return this;
  }

  /// An element that is completed so many times, as in a loop.
  public InstanceAssert hasPassed(String elementId, int times) {
    return check(
        "have passed '%s' %d times".formatted(elementId, times),
        seen -> seen.passed(elementId) == times);
  }

  /// Elements that are not completed, at this moment.
  public InstanceAssert hasNotPassed(String... elementIds) {
    for (String id : elementIds)
      within(Duration.ZERO).check("not have passed '" + id + "'", seen -> seen.passed(id) == 0);
    return this;
  }

  /// Elements that have begun and not ended.
  public InstanceAssert isWaitingAt(String... elementIds) {
    for (String id : elementIds) check("wait at '" + id + "'", seen -> seen.active().contains(id));
    return this;
  }

  /// A variable of the process instance as a whole.
  ///
  /// @param value a map, list, text, number, boolean, date or `null`
  public InstanceAssert hasVariable(String name, @Nullable Object value) {
    return check(
        "have the variable '%s' with %s".formatted(name, Json.write(value)),
        seen -> {
          String json = seen.variables().get(name);
          return json != null && Json.areEqual(Json.read(json), value);
        });
  }

  public InstanceAssert hasVariable(String name) {
    return check("have a variable '" + name + "'", seen -> seen.variables().containsKey(name));
  }

  /// It has reached its end.
  public InstanceAssert isCompleted() {
    return check("be completed", seen -> seen.state().equals("COMPLETED"));
  }

  /// It was cancelled.
  public InstanceAssert isTerminated() {
    return check("be terminated", seen -> seen.state().equals("TERMINATED"));
  }

  public InstanceAssert isActive() {
    return check("be active", seen -> seen.state().equals("ACTIVE"));
  }

  /// Asserts that the instance has an incident, which blocks it until it is resolved.
  ///
  /// @param text in the incident's message
  public InstanceAssert hasIncident(String text) {
    return check(
        "have an incident with '" + text + "'",
        seen -> seen.incidents().anyMatch(incident -> incident.contains(text)));
  }

  public InstanceAssert hasNoIncident() {
    return within(Duration.ZERO)
        .check("have no incident", seen -> seen.incidents().findAny().isEmpty())
        .within(patience);
  }

  private InstanceAssert check(String expected, Predicate<Seen> condition) {
    long deadline = System.nanoTime() + patience.toNanos();
    try {
      for (long version = -1; ; ) {
        // Before the look: what happens meanwhile is seen by the next.
        version = broker.awaitChange(version, version < 0 ? 0 : leftMs(deadline));
        var seen = new Seen(broker.instance(key));
        if (seen.isKnown() && condition.test(seen)) return this;
        if (seen.hasEnded() || leftMs(deadline) == 0)
          throw new AssertionError(report(expected, seen));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(
          "Interrupted while waiting for a process instance to " + expected, e);
    }
  }

  private static long leftMs(long deadlineNanos) {
    return Math.max(0, (deadlineNanos - System.nanoTime()) / 1_000_000);
  }

  private String report(String expected, Seen seen) {
    if (!seen.isKnown())
      return "Expected process instance %d to %s, but there is none with this key"
          .formatted(key, expected);
    var text =
        new StringBuilder(
            "Expected process instance %d of '%s' to %s, but it %s.\n"
                .formatted(key, seen.process(), expected, seen.whereabouts()));
    seen.active().stream()
        .distinct()
        .forEach(id -> text.append("  at '%s' it waits for %s\n".formatted(id, seen.waitsFor(id))));
    text.append("  passed: ").append(String.join(", ", seen.passed())).append('\n');
    text.append("  variables: ").append(seen.variables());
    return text.toString();
  }

  /// An instance as the broker describes it, by which the casts go.
  @SuppressWarnings({"unchecked", "NullAway"}) // A known instance has all entries.
  private record Seen(Map<String, Object> described) {
    boolean isKnown() {
      return !described.isEmpty();
    }

    String process() {
      return (String) described.get("process");
    }

    String state() {
      return (String) described.get("state");
    }

    boolean hasEnded() {
      return isKnown() && !state().equals("ACTIVE");
    }

    List<String> passed() {
      return (List<String>) described.get("passed");
    }

    long passed(String elementId) {
      return passed().stream().filter(elementId::equals).count();
    }

    List<String> active() {
      return (List<String>) described.get("active");
    }

    Map<String, String> variables() {
      return (Map<String, String>) described.get("variables");
    }

    private Map<String, List<String>> waiting() {
      return (Map<String, List<String>>) described.get("waiting");
    }

    String waitsFor(String elementId) {
      return String.join("; and ", waiting().get(elementId));
    }

    Stream<String> incidents() {
      return ((List<String>) described.get("incidents")).stream();
    }

    String whereabouts() {
      return switch (state()) {
        case "COMPLETED" -> "is completed";
        case "TERMINATED" -> "is terminated";
        default -> active().isEmpty() ? "is still in progress" : "waits";
      };
    }
  }
}
