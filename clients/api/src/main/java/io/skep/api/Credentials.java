package io.skep.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// Supplies the `Authorization` header for one server. One thread calls at a time. Failures are
/// thrown as [ClientException.Unavailable].
public interface Credentials {
  Credentials NONE = () -> null;

  /// The header to send first; `null` for none.
  @Nullable String current();

  /// The header to try after the server has responded with 401; `null` if there is no other.
  ///
  /// @param refused `null` if none was sent
  default @Nullable String renew(@Nullable String refused) {
    return null;
  }

  /// The header for basic authentication.
  static String basic(String user, String password) {
    return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
  }
}
