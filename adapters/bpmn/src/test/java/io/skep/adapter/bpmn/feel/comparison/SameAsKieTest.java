package io.skep.adapter.bpmn.feel.comparison;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares generated expressions and unary tests with Apache KIE, an independent implementation of
/// FEEL. `-Dseeds=` sets their number, and `-Dseed=` repeats one.
@Tag("slow")
class SameAsKieTest {
  private static final int EXAMPLES = 5;

  @Test
  void shouldGiveKiesResultsOrDifferForAKnownReason() {
    // given
    int count = Long.getLong("seed") != null ? 1 : Integer.getInteger("seeds", 1_500);
    long first = Seeds.first();
    var known = new TreeMap<KnownDifference, Integer>();
    var unknown = new TreeMap<String, List<String>>();
    int equal = 0;
    int nulls = 0;

    // when
    for (long seed = first; seed < first + count; seed++) {
      Term term = Terms.draw(new SplittableRandom(seed));
      Difference difference = Difference.in(term);
      KnownDifference reason = difference == null ? null : KnownDifference.of(difference);
      if (difference == null) {
        equal++;
        if (Evaluators.skep(term) == null) nulls++;
      } else if (reason != null) {
        known.merge(reason, 1, Integer::sum);
      } else {
        unknown
            .computeIfAbsent(difference.term().form(), _ -> new ArrayList<>())
            .add("-Dseed=%d: %s".formatted(seed, difference));
      }
    }

    // then
    System.out.printf(
        "%d expressions: %d equal, of which %d null. Known differences: %s%n",
        count, equal, nulls, known);
    assertTrue(unknown.isEmpty(), () -> report(unknown));
    assertTrue(count < 1_000 || equal - nulls > count * 0.7, "Too few results were compared");
  }

  /// The shortest examples of each operator or function.
  private static String report(Map<String, List<String>> differences) {
    var text = new StringBuilder("Fix these differences, or add their reason to KnownDifference:");
    differences.forEach(
        (form, examples) -> {
          text.append("\n%s (%d times)".formatted(form, examples.size()));
          examples.stream()
              .sorted(Comparator.comparingInt(String::length))
              .limit(EXAMPLES)
              .forEach(example -> text.append("\n    ").append(example));
        });
    return text.toString();
  }
}
