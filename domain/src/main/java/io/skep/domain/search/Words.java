package io.skep.domain.search;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Defines what it means for a text to contain words: in any order, as parts of longer words, and
/// ignoring case and the accents of Latin letters. So `muller ada` finds `Ada MÜLLER`.
public final class Words {
  /// Latin letters with accents end before this code point.
  private static final int END_OF_LATIN = 0x1F00;

  /// The Unicode name of a letter with an accent or a stroke.
  private static final Pattern ACCENTED = Pattern.compile("LATIN SMALL LETTER ([A-Z]) WITH ");

  private static final int[] BASE_LETTERS =
      IntStream.range(0, END_OF_LATIN).map(Words::baseLetter).toArray();

  private Words() {}

  /// The distinct folded words of a search, which white space separates.
  public static List<String> of(String search) {
    return Stream.of(fold(search).split("\\s+", -1))
        .filter(word -> !word.isEmpty())
        .distinct()
        .toList();
  }

  /// Whether a text contains all words from [#of].
  public static boolean areIn(String text, List<String> words) {
    return words.stream().allMatch(fold(text)::contains);
  }

  /// The folded form of a text, which has as many code points.
  public static String fold(String text) {
    var folded = new StringBuilder(text.length());
    text.codePoints().forEach(point -> folded.appendCodePoint(fold(point)));
    return folded.toString();
  }

  /// The folded form of a code point. Folding it again does not change it.
  public static int fold(int point) {
    int lower = CaseFolding.fold(point);
    return lower < END_OF_LATIN ? BASE_LETTERS[lower] : lower;
  }

  private static int baseLetter(int point) {
    if (!Character.isLetter(point)) return point;
    Matcher name = ACCENTED.matcher(Character.getName(point));
    return name.lookingAt() ? Character.toLowerCase(name.group(1).charAt(0)) : point;
  }
}
