package io.skep.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the places where Java or TypeScript code examines the text of an error.
///
/// It has no type information. It recognizes such a text by the name of its accessor or variable,
/// and follows an assignment from an accessor to a local variable.
final class ErrorTexts {
  private static final Set<String> VARIABLES =
      Set.of(
          "message",
          "detail",
          "reason",
          "problem",
          "rejection",
          "failure",
          "error",
          "errorMessage",
          "warning");

  private static final String ACCESSOR =
      "(?:\\b(?:get\\w*Message|getDescription|message|errorMessage|detail)\\(\\)"
          + "|\\.(?:message|errorMessage|detail)\\b(?!\\()"
          + "|\"(?:detail|message|errorMessage)\"\\)\\s*\\.(?:asText|textValue)\\(\\)"
          + "|\\b(?:e|cause|failure|error)\\.toString\\(\\)"
          + "|\\b(?:String|String\\.valueOf|explain)\\((?:e|cause|failure|error)\\))";

  private static final Pattern ASSIGNMENT =
      Pattern.compile("\\b(?:String|var|const|let) (\\w+) =([^;]*);");
  private static final Pattern ASSIGNED_TEXT =
      Pattern.compile("\\s*[\\w.?(]*" + ACCESSOR + "[^;{]*");

  private static final String FIXED = "(?:[\"'`][^\"'`]|(?:\\w+\\.)?[A-Z_]{3,}\\b)";

  /// An operation on the expression before it.
  private static final Pattern OPERATION =
      Pattern.compile(
          "(?:\\.|::)(?:contains|includes|startsWith|endsWith|matches|match|indexOf|lastIndexOf)\\b(?!\\(\\))"
              + "|\\.equals(?:IgnoreCase)?\\("
              + FIXED
              + "|[!=]== "
              + FIXED);

  /// An operation on the expression after it.
  private static final Pattern APPLICATION =
      Pattern.compile(
          "(?:\\.(?:matcher|test|exec)|switch |(?:\"|[A-Z_]{3})\\.equals(?:IgnoreCase)?)\\(");

  /// Narrower than the other patterns, because a `reason` or `message()` in a switch is no text.
  private static final Pattern SELECTOR =
      Pattern.compile("[\\w.(]*?(?:getMessage\\(\\)|\\.detail\\b|error\\.message\\b)");

  private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(?://|/?\\*).*$");

  /// How many characters of an expression are examined.
  private static final int REACH = 80;

  private ErrorTexts() {}

  /// Returns the code around each match.
  static List<String> matchesIn(String source) {
    String code = COMMENT.matcher(source).replaceAll("");
    var names = new ArrayList<>(VARIABLES);
    for (Matcher each = ASSIGNMENT.matcher(code); each.find(); )
      if (ASSIGNED_TEXT.matcher(each.group(2)).matches()) names.add(each.group(1));
    String text = "(?:" + ACCESSOR + "|(?<![\\w.])(?:" + String.join("|", names) + ")\\b)";
    Pattern before =
        Pattern.compile(
            text + "\\)*(?:\\s*\\.(?:to\\w+Case|strip|trim)\\([\\w.]*\\))*\\s*[?!]?\\z");
    Pattern after = Pattern.compile("\\s*[\\w.?(]*?" + text + "\\)");

    var found = new ArrayList<String>();
    for (Matcher each = OPERATION.matcher(code); each.find(); ) {
      String receiver = code.substring(Math.max(0, each.start() - REACH), each.start());
      if (before.matcher(receiver).find()) found.add(lineAt(code, each.start()));
    }
    for (Matcher each = APPLICATION.matcher(code); each.find(); ) {
      String argument = code.substring(each.end(), Math.min(code.length(), each.end() + REACH));
      Pattern pattern = each.group().startsWith("switch") ? SELECTOR : after;
      if (pattern.matcher(argument).lookingAt()) found.add(lineAt(code, each.start()));
    }
    return found;
  }

  private static String lineAt(String code, int index) {
    int end = code.indexOf('\n', index);
    return code.substring(code.lastIndexOf('\n', index) + 1, end < 0 ? code.length() : end).strip();
  }
}
