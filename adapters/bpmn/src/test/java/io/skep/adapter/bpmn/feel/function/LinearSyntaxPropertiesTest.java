package io.skep.adapter.bpmn.feel.function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What RE2 finds for a translated pattern is what Java finds for the pattern itself.
@Tag("slow")
class LinearSyntaxPropertiesTest {
  private static final String[] ATOMS = {
    "a", "b", "ab", ".", "\\d", "\\D", "\\w", "\\W", "\\s", "\\S", "\\b", "\\B", "^", "$", "[ab]",
    "[^a]", "[a-c1]", "[\\d-]", "[^\\s]", "[]a]", "[a&&b]", "\\.", "-", "]", "}", "{", "é", "😀",
    "\\n", "\\1", "(?=a)", "\\p{L}", "&", ","
  };
  private static final String[] REPETITIONS = {
    "", "", "", "*", "+", "?", "*?", "+?", "??", "{2}", "{1,}", "{0,2}", "{1,3}?", "*+", "**"
  };
  private static final String[] PIECES = {
    "a", "b", "c", "A", "1", "2", " ", "\n", "\r", "\u000b", "\u0085", "\u2028", ".", "-", "é",
    "😀", "_", ",", "]", "}"
  };

  private int compared;

  @Test
  void shouldFindWhatJavaFinds() {
    Seeds.of(20_000, this::compare);
    assertTrue(compared > 2_000, "compared " + compared);
  }

  private void compare(SplittableRandom random) {
    // given
    var pattern = alternatives(random, 0);
    var text = new StringBuilder();
    for (int i = random.nextInt(12); i > 0; i--) text.append(pick(PIECES, random));
    boolean dotAll = random.nextInt(4) == 0;
    var linear = Re2Syntax.of(pattern, dotAll, text.toString());
    if (linear == null) return;
    Pattern java;
    try {
      java = Pattern.compile(withoutShortcut(pattern), dotAll ? Pattern.DOTALL : 0);
    } catch (PatternSyntaxException e) {
      return;
    }

    // when
    var expected = new ArrayList<List<String>>();
    var byJava = java.matcher(text);
    while (byJava.find()) {
      var groups = new ArrayList<String>(List.of(byJava.start() + "-" + byJava.end()));
      for (int i = 0; i <= byJava.groupCount(); i++) groups.add(String.valueOf(byJava.group(i)));
      expected.add(groups);
    }
    var found = new ArrayList<List<String>>();
    var byRe2 = com.google.re2j.Pattern.compile(linear).matcher(text);
    while (byRe2.find()) {
      var groups = new ArrayList<String>(List.of(byRe2.start() + "-" + byRe2.end()));
      for (int i = 0; i <= byRe2.groupCount(); i++) groups.add(String.valueOf(byRe2.group(i)));
      found.add(groups);
    }

    // then
    compared++;
    assertEquals(expected, found, () -> "/%s/ as /%s/ in '%s'".formatted(pattern, linear, text));
  }

  /// Java repeats a group of fixed length by a shortcut that keeps the captures of failed attempts:
  /// `(?:(a))*b` gives "a" as group 1 for the "b" in "a b". RE2 correctly gives none. An
  /// alternative that never matches turns the shortcut off.
  private static String withoutShortcut(String pattern) {
    return pattern.replace(")", "|(?!))");
  }

  private static String alternatives(SplittableRandom random, int depth) {
    var pattern = new StringBuilder(sequence(random, depth));
    while (random.nextInt(4) == 0) pattern.append('|').append(sequence(random, depth));
    return pattern.toString();
  }

  private static String sequence(SplittableRandom random, int depth) {
    var pattern = new StringBuilder();
    for (int i = random.nextInt(4); i >= 0; i--) {
      if (depth < 3 && random.nextInt(4) == 0) {
        pattern.append(random.nextBoolean() ? "(" : "(?:");
        pattern.append(alternatives(random, depth + 1)).append(')');
      } else {
        pattern.append(pick(ATOMS, random));
      }
      pattern.append(pick(REPETITIONS, random));
    }
    return pattern.toString();
  }

  private static String pick(String[] of, SplittableRandom random) {
    return of[random.nextInt(of.length)];
  }
}
