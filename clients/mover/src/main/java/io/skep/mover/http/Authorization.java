package io.skep.mover.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.mover.source.MoveException;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Says who asks a server, as values of the header `Authorization`. One thread calls at a time.
public interface Authorization {
  /// What to send first; `null` for nothing.
  @Nullable String atHand();

  /// What to try after the server has answered 401; `null` if there is nothing else.
  default @Nullable String instead(@Nullable String refused) {
    return null;
  }

  /// By the first of these variables, each with the prefix `SKEP_SOURCE_`: `AUTHORIZATION` (the
  /// whole header), `TOKEN`, `USERNAME` with `PASSWORD`, `CLIENT_ID` with `CLIENT_SECRET` and
  /// `TOKEN_URL`. The credentials for the cluster that is moved into are never sent to a source.
  ///
  /// @throws MoveException.Misuse if a client's are incomplete
  static Authorization ofSource(Map<String, String> environment) {
    String whole = variable(environment, "AUTHORIZATION");
    if (!whole.isEmpty()) return () -> whole;
    String token = variable(environment, "TOKEN");
    if (!token.isEmpty()) return () -> "Bearer " + token;
    String user = variable(environment, "USERNAME");
    if (!user.isEmpty()) {
      String header = basic(user, environment.getOrDefault("SKEP_SOURCE_PASSWORD", ""));
      return () -> header;
    }
    if (!variable(environment, "CLIENT_ID").isEmpty()) return new ClientTokens(environment);
    return () -> null;
  }

  static String basic(String user, String password) {
    return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
  }

  /// Empty if it is not set.
  static String variable(Map<String, String> environment, String name) {
    return environment.getOrDefault("SKEP_SOURCE_" + name, "").strip();
  }
}
