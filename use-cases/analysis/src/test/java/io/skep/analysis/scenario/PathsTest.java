package io.skep.analysis.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PathsTest {

  @Test
  void shouldMatchLikeARegularExpression() {
    var random = new SplittableRandom(Seeds.first());
    for (int i = 0; i < 10_000; i++) {
      List<String> expected = path(random, List.of("a", "b", Check.HasPath.GAP));
      List<String> actual = path(random, List.of("a", "b"));
      String pattern = String.join("", expected).replace(Check.HasPath.GAP, ".*");

      assertEquals(
          String.join("", actual).matches(pattern),
          Paths.difference(expected, actual) == null,
          () -> expected + " and " + actual);
    }
  }

  @Test
  void shouldShortenALongPathAroundTheDifference() {
    List<String> path = List.of("abcdefghijklmnopqrstuvwxyz".split(""));

    assertEquals(
        "(7 more) > h > i > j > k > l > m > n > o > p > q > r > s > (7 more)",
        Paths.around(path, 13));
  }

  private static List<String> path(SplittableRandom random, List<String> ids) {
    return Stream.generate(() -> ids.get(random.nextInt(ids.size())))
        .limit(random.nextInt(7))
        .toList();
  }
}
