package io.skep.adapter.rest.http;

import io.skep.http.Problem;
import org.jspecify.annotations.Nullable;

/// Finds the user in whose name a request acts.
public final class ActingUser {
  private static final int MOST_NAME_CHARS = 256;

  private ActingUser() {}

  /// Returns the caller's name. A caller may choose the name only if authentication is disabled.
  ///
  /// @param property of the body, with the chosen name
  /// @return `null` if there is neither
  /// @throws Problem if the chosen name is too long, or is not that of the signed-in caller
  public static @Nullable String of(Request request, String property) {
    String signedIn = request.caller().name();
    String said = request.body().text(property, "").strip();
    if (said.isEmpty() || said.equals(signedIn)) return signedIn;
    if (said.length() > MOST_NAME_CHARS) {
      throw Problem.invalid(
          "Expected %s to have at most %d characters, but it has %d"
              .formatted(property, MOST_NAME_CHARS, said.length()));
    }
    if (signedIn == null) return said;
    throw new Problem(
        403,
        "FORBIDDEN",
        "Expected %s to be '%s', who is signed in, but it is '%s': leave it out"
            .formatted(property, signedIn, said));
  }
}
