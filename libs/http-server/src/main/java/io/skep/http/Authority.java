package io.skep.http;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A host and its port, as headers name them.
///
/// @param name in lower case; an IPv6 address has its brackets
/// @param port [#NO_PORT] if none is named
record Authority(String name, int port) {
  static final int NO_PORT = -1;

  private static final Pattern FORM =
      Pattern.compile("(?i)(?:https?://)?([a-z0-9._-]+|\\[[0-9a-f:.]+])(?::([0-9]{1,5}))?");

  /// Reads `name:port` or an origin; `null` if the text is neither.
  static @Nullable Authority parse(@Nullable String text) {
    if (text == null) return null;
    Matcher form = FORM.matcher(text);
    if (!form.matches()) return null;
    String port = form.group(2);
    return new Authority(
        form.group(1).toLowerCase(Locale.ROOT), port == null ? NO_PORT : Integer.parseInt(port));
  }

  @Override
  public String toString() {
    return port == NO_PORT ? name : name + ":" + port;
  }
}
