package io.skep.benchmarks;

import java.util.HashMap;
import java.util.Map;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/// What the machine gives: work that only the JDK does, of the kind that the engine does as well.
/// Rates of the others are compared by it.
@State(Scope.Thread)
public class MachineBenchmark {
  static final String NAME = "MachineBenchmark.names";

  private static final int NAMES = 20;

  private int next;

  /// Makes some names, puts them into a map, and finds them there.
  @Benchmark
  public long names() {
    Map<String, Integer> lengths = HashMap.newHashMap(NAMES);
    int from = next;
    next += NAMES;
    for (int i = from; i < next; i++) lengths.merge("order-" + i, i, Integer::sum);
    long sum = 0;
    for (int i = from; i < next; i++) sum += lengths.get("order-" + i);
    return sum;
  }
}
