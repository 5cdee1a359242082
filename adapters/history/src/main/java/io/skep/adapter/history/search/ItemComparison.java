package io.skep.adapter.history.search;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.pack.Group;
import io.skep.adapter.history.store.pack.Portion;
import io.skep.adapter.history.store.pack.ValueFilter;
import io.skep.domain.search.CaseFolding;
import io.skep.domain.search.HitOrder;
import io.skep.domain.search.Wildcards;
import io.skep.domain.search.Words;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Operator;
import io.skep.port.out.history.Cancellation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A comparison of one field, prepared for many items. It means the same as
/// [ConditionCheck#compare].
final class ItemComparison implements ItemCondition {
  /// A longer list of values would match nearly every filter by chance.
  private static final int MOST_KEY_PROBES = 64;

  /// The filters of texts are more selective, and a number has several texts.
  private static final int MOST_TEXT_PROBES = 150;

  /// The search for a literal cannot be cancelled, and its time can grow with the length.
  private static final int LONGEST_LITERAL = 32;

  private final Field field;
  private final ItemField source;
  private final Operator operator;
  private final List<Object> with;
  private final boolean isNegation;
  private final Cancellation cancellation;
  private final Set<Object> members;
  private final long[] sortedNumbers;

  /// What a filter must contain one of; `null` if filters do not help.
  private final long @Nullable [] probes;

  /// The start of the longest part of a pattern without wildcards.
  private final String literal;

  /// Empty unless the operator is [Operator#CONTAINS_WORDS].
  private final List<String> words;

  ItemComparison(Condition.Compare compare, Cancellation cancellation) {
    this.cancellation = cancellation;
    field = compare.field();
    source = ItemField.of(field);
    with =
        compare.operator().ignoresCase()
            ? compare.values().stream()
                .<Object>map(text -> CaseFolding.fold((String) text))
                .toList()
            : compare.values();
    isNegation = compare.operator() == Operator.NOT_EQUAL || compare.operator() == Operator.NOT_IN;
    operator =
        isNegation || compare.operator() == Operator.EQUAL ? Operator.IN : compare.operator();
    members = new HashSet<>(with);
    sortedNumbers =
        with.stream().filter(Long.class::isInstance).mapToLong(Long.class::cast).sorted().toArray();
    int mostProbes = field.type() == FieldType.KEY ? MOST_KEY_PROBES : MOST_TEXT_PROBES;
    if (operator != Operator.IN
        || source.filter() == ItemField.Filter.NONE
        || with.size() > mostProbes) probes = null;
    else if (field.type() == FieldType.KEY) probes = sortedNumbers;
    else probes = with.stream().mapToLong(text -> ValueFilter.hash((String) text)).toArray();
    literal = operator == Operator.LIKE ? literalOf((String) with.getFirst()) : "";
    words = operator == Operator.CONTAINS_WORDS ? Words.of((String) with.getFirst()) : List.of();
  }

  private static String literalOf(String pattern) {
    return Stream.of(pattern.split("[*?\\\\]", -1))
        .max(Comparator.comparingInt(String::length))
        .map(part -> part.substring(0, Math.min(part.length(), LONGEST_LITERAL)))
        .orElse("");
  }

  @Override
  public boolean usesTextFilters() {
    return probes != null && field.type() != FieldType.KEY;
  }

  @Override
  public Verdict judge(Group group, Outline outline) {
    Verdict verdict =
        switch (source.inGroup().of(group, outline)) {
          case Known.Exactly(Object value) -> Verdict.of(holds(value));
          case Known.Between(long lowest, long highest) -> judge(lowest, highest);
          case Known.Some _ ->
              operator == Operator.EXISTS ? Verdict.of(members.contains(true)) : Verdict.MAYBE;
          case Known.Any _ -> Verdict.MAYBE;
        };
    if (verdict == Verdict.MAYBE && !mayBeIn(outline)) verdict = Verdict.NONE;
    return isNegation ? verdict.not() : verdict;
  }

  private Verdict judge(long lowest, long highest) {
    if (operator == Operator.LIKE) return Verdict.MAYBE;
    if (operator != Operator.IN) return Verdict.of(holds(lowest)).with(Verdict.of(holds(highest)));
    int at = Arrays.binarySearch(sortedNumbers, lowest);
    boolean isWithin = at >= 0 || (~at < sortedNumbers.length && sortedNumbers[~at] <= highest);
    return isWithin ? Verdict.MAYBE : Verdict.NONE;
  }

  private boolean mayBeIn(Outline outline) {
    if (probes == null || (source.filter() == ItemField.Filter.FAMILY && !outline.hasFamilies()))
      return true;
    Portion portion = outline.portion();
    for (long probe : probes)
      if (field.type() == FieldType.KEY ? portion.mayHaveKey(probe) : portion.mayHaveText(probe))
        return true;
    return false;
  }

  @Override
  public boolean test(Item item, ItemContext context) {
    return holds(context.value(source, item)) != isNegation;
  }

  /// Ignores the negation.
  private boolean holds(@Nullable Object value) {
    if (operator == Operator.EXISTS)
      return members.contains(value != null && !value.equals(List.of()));
    if (!(value instanceof List<?> list)) return value != null && holdsForOne(value);
    for (Object each : list) if (holdsForOne(each)) return true;
    return false;
  }

  private boolean holdsForOne(Object value) {
    if (operator == Operator.IN) return members.contains(value);
    if (operator == Operator.IN_IGNORING_CASE)
      return members.contains(CaseFolding.fold((String) value));
    if (operator == Operator.CONTAINS_IGNORING_CASE)
      return CaseFolding.fold((String) value).contains((String) with.getFirst());
    if (operator == Operator.CONTAINS_WORDS) return Words.areIn((String) value, words);
    if (operator == Operator.LIKE)
      return !cancellation.isCancelled()
          && value.toString().contains(literal)
          && Wildcards.matches(
              (String) with.getFirst(), value.toString(), cancellation::isCancelled);
    int order = HitOrder.compareValues(value, with.getFirst());
    if (order == 0)
      return operator == Operator.GREATER_OR_EQUAL || operator == Operator.LESS_OR_EQUAL;
    return (order > 0) == (operator == Operator.GREATER || operator == Operator.GREATER_OR_EQUAL);
  }
}
