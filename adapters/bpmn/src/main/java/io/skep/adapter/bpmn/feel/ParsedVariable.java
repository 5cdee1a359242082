package io.skep.adapter.bpmn.feel;

import io.skep.domain.expression.ValueCache;
import io.skep.domain.json.JsonReader;
import org.camunda.feel.syntaxtree.Val;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A large variable in the [ValueCache], with the parts of it that evaluations have parsed.
///
/// Each evaluation pays for the parts that it reads, as if it had parsed them. Every part therefore
/// remembers the last evaluation that has paid for it, and compares that with [#evaluation].
@NullMarked
final class ParsedVariable implements ValueCache.Parsed {
  private static final Object FORM = ParsedVariable.class;

  private JsonText root;
  private Object evaluation;
  private long bytes;

  private ParsedVariable(byte[] json, Object evaluation) {
    this.root = new JsonText(json, this);
    this.evaluation = evaluation;
  }

  /// Reads a variable with the help of the cache, and pays as [JsonValues#read] does.
  ///
  /// @param evaluation identifies the current evaluation
  /// @return `null` if the caller must read the value itself; nothing was paid then
  @SuppressWarnings("ReferenceEquality") // evaluations have only an identity
  static @Nullable Val read(byte[] json, ValueCache cache, Object evaluation) {
    if (cache.get(json, FORM) instanceof ParsedVariable known) {
      // Equal variables are different objects within one evaluation, and each is paid for.
      if (known.evaluation == evaluation) return null;
      known.evaluation = evaluation;
      return known.root.value();
    }
    ParsedVariable parsed = json[0] == '[' ? extended(json, cache, evaluation) : null;
    if (parsed == null) {
      if (new JsonReader(json).skip() > TurnScope.MAX_DEPTH) return null;
      parsed = new ParsedVariable(json, evaluation);
    }
    Val value = parsed.root.value();
    cache.put(json, FORM, parsed);
    return value;
  }

  /// Takes over the entry of a list to which items were appended, and parses only those.
  @SuppressWarnings("ReferenceEquality") // evaluations have only an identity
  private static @Nullable ParsedVariable extended(
      byte[] json, ValueCache cache, Object evaluation) {
    ValueCache.Parsed found =
        cache.take(
            FORM,
            each ->
                each instanceof ParsedVariable other
                    && other.evaluation != evaluation
                    && other.root.list() != null
                    && other.root.list().isContinuedBy(json));
    if (!(found instanceof ParsedVariable parsed)) return null;
    parsed.evaluation = evaluation;
    JsonList list = parsed.root.list();
    if (!list.extendTo(json)) return null;
    parsed.root = new JsonText(list, parsed);
    return parsed;
  }

  /// The evaluation that uses the variable now.
  Object evaluation() {
    return evaluation;
  }

  /// Counts the memory of a part that was parsed, in bytes.
  void grow(long more) {
    bytes += more;
  }

  @Override
  public long bytes() {
    return bytes;
  }
}
