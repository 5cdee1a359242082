package io.skep.domain.expression;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Rewrites the FEEL parser's lists of grammar rules into what is wrong with the expression.
///
/// The engine must keep the parser's text: it is in stored rejections and incidents, on which all
/// replicas must agree. So a message is rewritten only when it is shown.
public final class SyntaxMessages {
  private static final String START = "failed to parse expression '";
  private static final String HINT = ". FEEL has ";
  private static final Pattern RULES =
      Pattern.compile(
          "': Expected [^\\n]{1,1000}?:(\\d+):(\\d+), found \"(?:[^\"\\\\]|\\\\.){0,80}+\"");

  private SyntaxMessages() {}

  /// Returns the message with each syntax error in it explained, and otherwise unchanged.
  public static String explain(String message) {
    if (!message.contains(START)) return message;
    var result = new StringBuilder();
    int done = 0;
    for (Matcher rules = RULES.matcher(message); rules.find(); ) {
      int start = message.substring(done, rules.start()).lastIndexOf(START);
      if (start < 0) continue;
      String text = message.substring(done + start + START.length(), rules.start());
      result.append(message, done, rules.start()).append("': ");
      done = rules.end();
      if (message.startsWith(HINT, done)) {
        done += ". ".length();
        continue;
      }
      // A long expression is quoted without its middle.
      String reason = text.contains("...") ? null : SyntaxDiagnosis.of(text);
      String line = rules.group(1).equals("1") ? "" : " of line " + rules.group(1);
      result.append(
          reason != null
              ? reason
              : "it is not valid FEEL from character %s%s on".formatted(rules.group(2), line));
    }
    return result.append(message, done, message.length()).toString();
  }
}
