package io.skep.adapter.config;

import java.util.Locale;

/// Relaxed names: the same key in the spellings that files and environments have.
public final class Paths {
  private Paths() {}

  /// Of a name in a file, on the command line or in a system property: case, `-` and `_` do not
  /// matter, and `[0]` and `.[0]` are the same as `.0`.
  public static String ofName(String name) {
    var path = new StringBuilder(name.length());
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (c == '[' && i > 0 && name.charAt(i - 1) == '.') continue;
      if (c == '[') path.append('.');
      else if (c != '-' && c != '_' && c != ']') path.append(c);
    }
    return path.toString().toLowerCase(Locale.ROOT);
  }

  /// Of an environment variable: `_` separates and means nothing else.
  public static String ofVariable(String name) {
    String path = ofName(name.replace('_', '.'));
    // An index may stand between underscores of its own: USERS_0__NAME, AUDIENCES_0_.
    return path.replaceAll("(\\.\\d+)\\.(?=\\.|$)", "$1");
  }

  /// Whether it is below `camunda`, `server` or `management`, where any key may be found.
  public static boolean isSprings(String path) {
    return path.startsWith("camunda.")
        || path.startsWith("server.")
        || path.startsWith("management.");
  }

  /// Whether it is below a prefix of Skep's own keys.
  public static boolean isSkeps(String path) {
    return path.startsWith("skep.broker.")
        || path.startsWith("skep.access.")
        || path.startsWith("skep.connectors.")
        || path.startsWith("skep.personaldata.")
        || path.startsWith("skep.tracing.")
        || path.startsWith("skep.outgoing.")
        || path.startsWith("skep.documents.")
        || path.startsWith("skep.gateway.")
        || isSkepsOrScripts(path);
  }

  /// Whether it is below a prefix of Skep's keys at which scripts keep variables, too, such as
  /// SKEP_REST_ADDRESS.
  static boolean isSkepsOrScripts(String path) {
    return path.startsWith("skep.cluster.")
        || path.startsWith("skep.rest.")
        || path.startsWith("skep.secrets.");
  }
}
