package io.skep.converter.dmn;

import io.skep.converter.juel.Feel;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds and replaces the names of variables in FEEL text. Strings, members and the names of
/// functions are left alone.
final class FeelNames {
  static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");

  private static final String NAME = "[\\p{L}_][\\p{L}\\p{N}_]*+";
  private static final String WORD =
      "(?!(?:and|or|in|between|if|then|else|return|satisfies)\\b)" + NAME;

  /// The name of a function may have several words, as in `list contains(`.
  private static final String CALL =
      "(?:date and time|years and months duration|%1$s(?: ++%1$s){0,4}) *+\\(".formatted(WORD);

  private static final Pattern TOKEN =
      Pattern.compile(
          String.join("|", STRING.pattern(), "\\.\\.", CALL, "\\.?`[^`]*+`", "\\.?" + NAME));

  private FeelNames() {}

  static boolean mentions(String feel, String name) {
    return TOKEN.matcher(feel).results().anyMatch(token -> nameOf(token.group()).equals(name));
  }

  static String replace(String feel, Map<String, Feel> names) {
    return TOKEN
        .matcher(feel)
        .replaceAll(
            token -> {
              Feel replacement = names.get(nameOf(token.group()));
              return Matcher.quoteReplacement(
                  replacement == null ? token.group() : replacement.within(Feel.Binding.ATOM));
            });
  }

  private static String nameOf(String token) {
    return token.startsWith("`") ? token.substring(1, token.length() - 1) : token;
  }
}
