package io.skep.adapter.bpmn.feel;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.Replayed;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.ValueCache;
import io.skep.domain.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;

/// Variables from JSON text, a fixed time and a seed.
public final class Scope implements EvaluationContext {
  public static final long NOW_MS = 1_764_000_000_123L;

  private final JsonObject variables;
  private final SplittableRandom random;

  private final LongConsumer worked;
  private long nowMs = NOW_MS;
  private int logicVersion = Integer.MAX_VALUE;
  private Scope outer = this;
  private HeapLimits limits = HeapLimits.UNKNOWN;
  private ValueCache cache;

  private Scope(JsonObject variables, long seed, LongConsumer worked) {
    this.variables = variables;
    this.random = new SplittableRandom(seed);
    this.worked = worked;
  }

  /// Under a leader with this heap.
  public Scope onHeap(int megabytes) {
    limits = new HeapLimits(megabytes);
    return this;
  }

  @Override
  public HeapLimits limits() {
    return limits;
  }

  /// @param cache `null` for none
  Scope with(ValueCache cache) {
    this.cache = cache;
    return this;
  }

  @Override
  public ValueCache valueCache() {
    return cache;
  }

  public static Scope of(String json) {
    return of(json, 7);
  }

  public static Scope of(String json, long seed) {
    return of(json, seed, _ -> {});
  }

  /// @param worked is told how many steps an evaluation has taken
  static Scope of(String json, long seed, LongConsumer worked) {
    return new Scope(JsonObject.parse(json.getBytes(StandardCharsets.UTF_8)), seed, worked);
  }

  /// Output mappings write to a scope with these variables.
  Scope within(String json) {
    outer = of(json);
    return this;
  }

  @Override
  public byte[] target(String name) {
    return outer.variable(name);
  }

  Scope at(long nowMs) {
    this.nowMs = nowMs;
    return this;
  }

  /// As the engine evaluates what was written under logic version 1.
  Scope former() {
    return logic(1);
  }

  /// Evaluates as for a log entry of this logic version.
  public Scope logic(int version) {
    logicVersion = version;
    return this;
  }

  @Override
  public boolean replays(Replayed behavior) {
    return behavior.isIn(logicVersion);
  }

  @Override
  public boolean has(Feature feature) {
    return feature.isIn(logicVersion);
  }

  @Override
  public void worked(long steps) {
    worked.accept(steps);
  }

  @Override
  public byte[] variable(String name) {
    int i = variables.indexOf(name);
    return i < 0 ? null : variables.value(i);
  }

  @Override
  public long nowMs() {
    return nowMs;
  }

  @Override
  public long nextRandom() {
    return random.nextLong();
  }
}
