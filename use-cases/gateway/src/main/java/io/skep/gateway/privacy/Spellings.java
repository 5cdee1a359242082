package io.skep.gateway.privacy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.search.NumberTexts;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Expands the values of an erasure to the forms in which applications commonly store them.
final class Spellings {
  private static final HexFormat LOWER = HexFormat.of();
  private static final HexFormat UPPER = LOWER.withUpperCase();

  /// JSON in a document, in a variable's string, and in such a string as the input of a decision.
  private static final List<String> BACKSLASHES = List.of("\\", "\\".repeat(2), "\\".repeat(4));

  /// Excludes texts such as `0042` and `4711e3`, which are more likely identifiers than numbers.
  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9][0-9]*)([.][0-9]+([eE][-+]?[0-9]+)?)?");

  private Spellings() {}

  /// The values in all their forms.
  static SearchedValues of(SearchedValues given) {
    return new SearchedValues(
        given.values().stream().flatMap(value -> of(value).stream()).distinct().toList());
  }

  /// The text itself, with composed and decomposed accents, with JSON escapes, and percent-encoded.
  /// For a number, also the texts of equal numbers in variables, unless they are too short.
  private static Set<String> of(String text) {
    String composed = Normalizer.normalize(text, Normalizer.Form.NFC);
    var all =
        new LinkedHashSet<>(
            List.of(text, composed, Normalizer.normalize(text, Normalizer.Form.NFD)));
    for (String backslashes : BACKSLASHES)
      for (HexFormat hex : List.of(LOWER, UPPER)) all.add(escaped(composed, backslashes, hex));
    String inUrl = percentEncoded(composed);
    all.add(inUrl);
    all.add(inUrl.replace("%20", "+"));
    if (NUMBER.matcher(text).matches())
      for (String equal : NumberTexts.of(text))
        if (SearchedValues.problemOf(equal) == null) all.add(equal);
    return all;
  }

  private static String escaped(String text, String backslashes, HexFormat hex) {
    var out = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < 0x80) out.append(c);
      else out.append(backslashes).append('u').append(hex.toHexDigits(c));
    }
    return out.toString();
  }

  private static String percentEncoded(String text) {
    var out = new StringBuilder();
    for (byte b : text.getBytes(UTF_8)) {
      if (b > 0 && (Character.isLetterOrDigit(b) || "-._~".indexOf(b) >= 0)) out.append((char) b);
      else out.append('%').append(UPPER.toHexDigits(b));
    }
    return out.toString();
  }
}
