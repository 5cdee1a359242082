package io.skep.domain.engine.admin.erasure;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The texts that identify a person in an erasure, such as an email address. They are compared
/// case-sensitively, and are never written to a log or a receipt.
///
/// @param values none is empty; an empty list matches nothing
public record SearchedValues(List<String> values) {
  /// Matches nothing.
  public static final SearchedValues NONE = new SearchedValues(List.of());

  /// The most values of one erasure.
  public static final int MAX_VALUES = 20;

  /// The minimum length in characters; a shorter value would match other people's data. A Chinese,
  /// Japanese or Korean character counts twice.
  public static final int MIN_LENGTH = 4;

  /// The longest value, in characters.
  public static final int MAX_LENGTH = 256;

  /// From this code point on, scripts have one character for each syllable or word.
  private static final int FIRST_SYLLABLE = 0x2E80;

  /// How a text contains a value, from the weakest to the strongest.
  public enum Match {
    NONE,
    /// Only within a longer word, which may be another person's.
    PART,
    WORD;

    /// The stronger of the two.
    public Match or(Match other) {
      return compareTo(other) >= 0 ? this : other;
    }
  }

  /// Returns why a text is not a valid search value, as a clause to follow "but"; `null` if it is
  /// valid. The reason does not repeat the text.
  public static @Nullable String problemOf(String value) {
    int length = value.codePointCount(0, value.length());
    long syllables = value.codePoints().filter(c -> c >= FIRST_SYLLABLE).count();
    if (length + syllables < MIN_LENGTH || length > MAX_LENGTH)
      return "it has %d".formatted(length);
    if (!value.equals(value.strip())) return "it begins or ends with a space";
    // JSON escapes these, so stored values would not contain them as they are.
    boolean isEscaped = value.chars().anyMatch(c -> c < ' ' || c == '"' || c == '\\');
    return isEscaped ? "it contains a double quote, a backslash or a control character" : null;
  }

  /// The strongest match of any value in plain text or JSON, and in its [Base64Texts].
  public Match in(String text) {
    Match best = inPlain(text);
    if (best == Match.WORD || values.isEmpty()) return best;
    for (String decoded : Base64Texts.decodedIn(text)) best = best.or(inPlain(decoded));
    return best;
  }

  private Match inPlain(String text) {
    Match best = Match.NONE;
    for (String value : values) {
      for (int at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) {
        if (Words.isWhole(text, at, at + value.length())) return Match.WORD;
        best = Match.PART;
      }
    }
    return best;
  }

  @Override
  public String toString() {
    return values.size() + " values";
  }
}
