package io.skep.api;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Recognizes the server's errors that have a message but no code, such as the failures that batch
/// operations and dry runs report. `ErrorTextsTest` ties each text to the class that produces it.
public final class FrozenTexts {
  private static final Pattern AWAITED_INSTANCE =
      Pattern.compile("Expected process instance (\\d+) to end");

  private FrozenTexts() {}

  /// Whether a message says that a migration lacks the mapping of an element.
  public static boolean isUnmappedElement(String message) {
    return message.contains("no mapping instruction defined");
  }

  /// Whether a message says that the server has no such route, which has no code of its own.
  public static boolean isMissingRoute(String message) {
    return message.startsWith("Expected an endpoint of this API");
  }

  /// Returns the key of the instance that has not ended within a request's timeout, or `null` if
  /// the message names none. A problem has no property for the key.
  public static @Nullable String awaitedInstanceIn(String message) {
    Matcher named = AWAITED_INSTANCE.matcher(message);
    return named.find() ? named.group(1) : null;
  }
}
