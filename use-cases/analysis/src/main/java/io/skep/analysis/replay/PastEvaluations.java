package io.skep.analysis.replay;

import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.past.Past;
import io.skep.analysis.past.PastReader;
import io.skep.analysis.replay.Tracer.Node;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What the engine gave the expressions of a process instance. It comes from a run with the
/// instance's recorded inputs that has reproduced its history.
public final class PastEvaluations {
  /// For an instance that cannot be run again.
  public static final PastEvaluations NONE = new PastEvaluations();

  private static final int ENTRY_BYTES = 100;

  /// What one evaluation has read.
  ///
  /// @param variables JSON or the mask, by name; `null` for one that did not exist
  /// @param nowMs epoch milliseconds
  /// @param draws its random numbers
  public record Seen(Map<String, byte @Nullable []> variables, long nowMs, List<Long> draws) {}

  /// @param scope is known only after the turn
  private record Entry(Expression expression, Supplier<@Nullable Node> scope, Seen seen) {}

  private final List<Entry> entries = new ArrayList<>();
  private final Map<Long, IdentityHashMap<Expression, Seen>> byElement = new HashMap<>();
  private Map<String, byte @Nullable []> variables = new HashMap<>();
  private List<Long> draws = new ArrayList<>();
  private long bytes;
  private boolean isKnown;

  private PastEvaluations() {}

  /// Runs an instance again, which may still be active.
  ///
  /// @return [#NONE] if it cannot be replayed
  public static PastEvaluations of(HistoryReader reader, ModelLibrary library, Past past) {
    if (!past.hasAllCauses()) return NONE;
    var found = new PastEvaluations();
    try (Share memory = reader.memory().part()) {
      Past whole = PastReader.whole(reader, List.of(past.instance()), memory.part()).getFirst();
      found.index(
          Recording.of(
              whole,
              library,
              Allowance.fromNow(reader.scope().masked(), memory),
              List.of(),
              found));
    } catch (NotReplayable _) {
      library.trim();
      return NONE;
    }
    return reader.memory().tryTake(found.bytes) ? found : NONE;
  }

  /// Whether the instance was reproduced.
  public boolean isKnown() {
    return isKnown;
  }

  /// The last evaluation of an expression of [ModelLibrary#process] in an element instance; `null`
  /// if there was none.
  public @Nullable Seen of(long elementInstanceKey, Expression expression) {
    IdentityHashMap<Expression, Seen> own = byElement.get(elementInstanceKey);
    return own == null ? null : own.get(expression);
  }

  void read(String name, byte @Nullable [] value, Allowance allowance) {
    if (variables.containsKey(name)) return;
    long size = ENTRY_BYTES + (value == null ? 0L : value.length);
    allowance.take(size);
    bytes += size;
    variables.put(name, value);
  }

  void drew(long number) {
    draws.add(number);
  }

  void evaluated(Expression expression, Supplier<@Nullable Node> scope, long nowMs) {
    if (!(expression instanceof StaticText))
      entries.add(new Entry(expression, scope, new Seen(variables, nowMs, draws)));
    discard();
  }

  void discard() {
    variables = new HashMap<>();
    draws = new ArrayList<>();
  }

  private void index(Recording recording) {
    var keys = new HashMap<Address, Long>();
    recording.addresses().forEach((key, address) -> keys.put(address, key));
    for (Entry entry : entries) {
      Node node = entry.scope.get();
      if (node != null)
        byElement
            .computeIfAbsent(keys.get(node.address()), _ -> new IdentityHashMap<>())
            .put(entry.expression, entry.seen);
    }
    entries.clear();
    isKnown = true;
  }
}
