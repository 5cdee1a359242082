package io.skep.camunda7.jobs;

import io.skep.camunda7.model.Origin;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/// The engine-wide retries of asynchronous continuations and timers.
public final class RetrySettings {
  /// For a continuation whose own cycle cannot be read.
  final RetryCycle withoutCycle;

  /// For a continuation that has no cycle of its own.
  final RetryCycle usual;

  private RetrySettings(RetryCycle withoutCycle, RetryCycle usual) {
    this.withoutCycle = withoutCycle;
    this.usual = usual;
  }

  /// Reads `default-number-of-retries` and the generic property `failedJobRetryTimeCycle`.
  ///
  /// @param prefix of the engine's properties, such as `camunda.bpm.`
  /// @throws IllegalArgumentException if a value is invalid
  public static RetrySettings of(Environment environment, String prefix) {
    Binder binder = Binder.get(environment);
    String count = prefix + "default-number-of-retries";
    int attempts = binder.bind(count, Integer.class).orElseGet(() -> 3);
    if (attempts < 1)
      throw new IllegalArgumentException(
          "Expected %s to be at least 1, but it is %d".formatted(count, attempts));
    RetryCycle withoutCycle = RetryCycle.withoutPause(attempts);
    String generic = prefix + "generic-properties.properties";
    String text = cycleOf(binder, generic);
    RetryCycle usual = text.isBlank() ? withoutCycle : RetryCycle.parse(text);
    if (usual == null)
      throw new IllegalArgumentException(
          "Expected %s.failedJobRetryTimeCycle to be a cycle such as R5/PT10M or a list such as PT1M,PT5M, but it is '%s'"
              .formatted(generic, text));
    return new RetrySettings(withoutCycle, usual);
  }

  RetryCycle cycleOf(Origin origin) {
    return origin.retryCycle().isEmpty()
        ? usual
        : Objects.requireNonNullElse(RetryCycle.parse(origin.retryCycle()), withoutCycle);
  }

  @SuppressWarnings("ReferenceEquality") // A cycle without pauses equals the default.
  boolean hasCycle(Origin origin) {
    return cycleOf(origin) != withoutCycle;
  }

  private static String cycleOf(Binder binder, String generic) {
    List<String> parts =
        binder
            .bind(generic + ".failed-job-retry-time-cycle", Bindable.listOf(String.class))
            .orElseGet(List::of);
    if (!parts.isEmpty()) return String.join(",", parts);
    // Relaxed binding does not reach a key in brackets.
    Map<String, Object> all =
        binder.bind(generic, Bindable.mapOf(String.class, Object.class)).orElseGet(Map::of);
    for (Map.Entry<String, Object> each : all.entrySet())
      if (each.getKey().replaceAll("[-_]", "").equalsIgnoreCase("failedJobRetryTimeCycle"))
        return each.getValue().toString();
    return "";
  }
}
