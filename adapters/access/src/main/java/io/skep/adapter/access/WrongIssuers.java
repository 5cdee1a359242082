package io.skep.adapter.access;

import io.skep.port.out.Clock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Describes and logs an issuer that differs from the configured one.
public final class WrongIssuers {
  private static final Logger LOG = LoggerFactory.getLogger(WrongIssuers.class);
  private static final int MAX_SHOWN_CHARACTERS = 200;

  private final RareWarning warning;

  public WrongIssuers(Clock clock) {
    warning = new RareWarning(LOG::warn, clock);
  }

  /// Returns the message for the caller.
  ///
  /// @param what such as "a token"
  /// @param received not verified, so it can be any text
  public String report(String what, String expected, @Nullable String received) {
    String message =
        "Expected %s from %s, but %s"
            .formatted(
                what,
                expected,
                received == null
                    ? "it has no issuer"
                    : "its issuer is '%s'".formatted(printable(received)));
    warning.warn(message);
    return message;
  }

  private static String printable(String text) {
    return text.substring(0, Math.min(text.length(), MAX_SHOWN_CHARACTERS))
        .replaceAll("[^ -~]", "?");
  }
}
