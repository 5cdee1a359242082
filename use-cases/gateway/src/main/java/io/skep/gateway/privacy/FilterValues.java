package io.skep.gateway.privacy;

import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.search.JsonMembers;
import io.skep.domain.search.NumberTexts;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the values and keys that a filter of process instances names.
final class FilterValues {
  private static final Pattern AROUND_PATTERN = Pattern.compile("^[*\"]+|[*\"]+$");

  /// Stands for a pattern with a wildcard inside, or a text in any case.
  private static final String UNSEARCHABLE = "";

  private FilterValues() {}

  /// The values of variables and the business IDs in a filter, as far as they can be searched for.
  static SearchedValues of(Condition filter) {
    return new SearchedValues(
        texts(filter)
            .filter(text -> SearchedValues.problemOf(text) == null)
            .distinct()
            .limit(SearchedValues.MAX_VALUES)
            .toList());
  }

  /// Whether the filter names a value that [#of] leaves out.
  static boolean omitsSome(Condition filter) {
    return texts(filter).distinct().count() > of(filter).values().size();
  }

  private static Stream<String> texts(Condition filter) {
    return switch (filter) {
      case Condition.All(var all) -> all.stream().flatMap(FilterValues::texts);
      case Condition.Any(var any) -> any.stream().flatMap(FilterValues::texts);
      case Condition.Related related -> texts(related.condition());
      case Condition.Member member -> texts(member.compare());
      case Condition.Unrelated _ -> Stream.empty();
      case Condition.Compare compare -> literals(compare);
    };
  }

  private static Stream<String> literals(Condition.Compare compare) {
    boolean isJson = compare.field().equals(VariableFields.VALUE);
    if (!isJson && !compare.field().equals(ProcessInstanceFields.BUSINESS_ID))
      return Stream.empty();
    Stream<String> texts = compare.values().stream().map(String::valueOf);
    // The search for what remains of a value distinguishes case.
    if (compare.operator().ignoresCase()) return Stream.of(UNSEARCHABLE);
    if (compare.operator() == Operator.LIKE)
      return texts
          .map(pattern -> AROUND_PATTERN.matcher(pattern).replaceAll(""))
          .map(text -> text.indexOf('*') < 0 && text.indexOf('?') < 0 ? text : UNSEARCHABLE);
    if (!isEquality(compare)) return Stream.empty();
    if (!isJson) return texts;
    // A filter has all texts of a number, the given one first. Spellings adds the others again.
    var byValue = new LinkedHashMap<String, String>();
    texts.forEachOrdered(json -> byValue.putIfAbsent(NumberTexts.normalized(json), json));
    return byValue.values().stream()
        .filter(json -> JsonMembers.isText(json) || JsonMembers.isNumber(json))
        .map(json -> JsonMembers.isText(json) ? JsonMembers.content(json) : json);
  }

  /// The instance keys of a filter that has no other condition; otherwise none.
  static List<Long> keys(Condition filter) {
    return switch (filter) {
      case Condition.All(var all) when all.size() == 1 -> keys(all.getFirst());
      case Condition.Compare compare
          when compare.field().equals(ProcessInstanceFields.PROCESS_INSTANCE_KEY)
              && isEquality(compare) ->
          compare.values().stream().map(Long.class::cast).toList();
      default -> List.of();
    };
  }

  private static boolean isEquality(Condition.Compare compare) {
    return compare.operator() == Operator.EQUAL || compare.operator() == Operator.IN;
  }
}
