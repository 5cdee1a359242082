package io.skep.domain.engine.admin.erasure;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The texts that identify a person in an erasure, such as an email address. They are compared
/// case-sensitively, and are never written to a log or a receipt.
///
/// @param values each without a [#problemOf]; none match nothing
public record SearchedValues(List<String> values) {
  /// The most values of one erasure.
  public static final int MAX_VALUES = 20;

  /// A shorter value, in characters, would match data of other people.
  public static final int MIN_LENGTH = 4;

  /// The longest value, in characters.
  public static final int MAX_LENGTH = 256;

  /// Between letters or digits, these continue a word, as in `ada.king@example.com` or `A-1042`.
  private static final String JOINERS = ".-_+@'";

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

  /// Why a text cannot be searched for, to follow "but"; `null` if it can. The reason does not
  /// repeat the text.
  public static @Nullable String problemOf(String value) {
    int length = value.codePointCount(0, value.length());
    if (length < MIN_LENGTH || length > MAX_LENGTH) return "it has %d".formatted(length);
    if (!value.equals(value.strip())) return "it begins or ends with a space";
    // JSON escapes these, so stored values would not contain them as they are.
    boolean isEscaped = value.chars().anyMatch(c -> c < ' ' || c == '"' || c == '\\');
    return isEscaped ? "it contains a double quote, a backslash or a control character" : null;
  }

  /// The strongest match of any value in plain text or JSON.
  public Match in(String text) {
    Match best = Match.NONE;
    for (String value : values) {
      for (int at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) {
        if (beginsWord(text, at) && endsWord(text, at + value.length())) return Match.WORD;
        best = Match.PART;
      }
    }
    return best;
  }

  private static boolean beginsWord(String text, int at) {
    if (endsWithLetter(text, at)) return false;
    return at == 0 || JOINERS.indexOf(text.charAt(at - 1)) < 0 || !endsWithLetter(text, at - 1);
  }

  /// The letter of a JSON escape, such as `\n`, does not count.
  private static boolean endsWithLetter(String text, int end) {
    if (end == 0 || !Character.isLetterOrDigit(text.codePointBefore(end))) return false;
    return end == 1 || text.charAt(end - 2) != '\\' || "nrtbf".indexOf(text.charAt(end - 1)) < 0;
  }

  private static boolean endsWord(String text, int end) {
    if (isLetterAt(text, end)) return false;
    return end == text.length()
        || JOINERS.indexOf(text.charAt(end)) < 0
        || !isLetterAt(text, end + 1);
  }

  private static boolean isLetterAt(String text, int at) {
    return at < text.length() && Character.isLetterOrDigit(text.codePointAt(at));
  }

  @Override
  public String toString() {
    return values.size() + " values";
  }
}
