package io.skep.domain.engine.process.job.secret;

import java.util.ArrayList;
import java.util.List;

/// The syntax of `camunda.secrets.NAME`.
public final class SecretReferences {
  /// The prefix before the secret's name.
  public static final String PREFIX = "camunda.secrets.";

  /// The longest name, in characters.
  public static final int MAX_NAME = 240;

  /// How many references the input mappings of one element may give.
  public static final int MAX_PER_ELEMENT = 1_000;

  private SecretReferences() {}

  /// Whether a secret name is valid: letters, digits, `_`, `-`, and `.` except at the start.
  public static boolean isName(String name) {
    if (name.isEmpty() || name.length() > MAX_NAME || name.charAt(0) == '.') return false;
    return name.chars().allMatch(c -> c == '.' || isOfName(c));
  }

  /// Whether it is a name without a dot. Only such names are found within a text, and by the API.
  public static boolean isPlainName(String name) {
    return isName(name) && name.indexOf('.') < 0;
  }

  /// The references within a text, in its order, with positions in characters.
  public static List<SecretSlot> within(String text) {
    var found = new ArrayList<SecretSlot>();
    for (int at = text.indexOf(PREFIX); at >= 0; ) {
      int start = at + PREFIX.length();
      int end = start;
      while (end < text.length() && isOfName(text.charAt(end))) end++;
      String name = text.substring(start, end);
      boolean isAlone = at == 0 || !(isOfName(text.charAt(at - 1)) || text.charAt(at - 1) == '.');
      if (isAlone && isName(name)) found.add(new SecretSlot(name, at, end - at));
      at = text.indexOf(PREFIX, end);
    }
    return found;
  }

  private static boolean isOfName(int c) {
    boolean isLetter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    return isLetter || (c >= '0' && c <= '9') || c == '_' || c == '-';
  }
}
