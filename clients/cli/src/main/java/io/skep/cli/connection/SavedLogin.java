package io.skep.cli.connection;

import io.skep.api.Credentials;
import io.skep.cli.connection.IdentityProvider.Denial;
import io.skep.cli.output.Problem;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The tokens that `skep login` has saved for a gateway. They go to this very address only: scheme,
/// host, port and prefix.
public record SavedLogin(URI server, TokenFile file) implements Credentials {

  /// Returns the saved tokens, or `null` if the user has not signed in.
  public @Nullable Tokens tokens() {
    return file.find(server.toString());
  }

  /// Saves the login with these tokens.
  ///
  /// @param tokens `null` for none
  public void save(@Nullable Tokens tokens) {
    file.update(server.toString(), _ -> tokens);
  }

  @Override
  public @Nullable String current() {
    Tokens tokens = tokens();
    return tokens == null ? null : tokens.freshHeader();
  }

  @Override
  public @Nullable String renew(@Nullable String refused) {
    if (tokens() == null) return null;
    Tokens renewed =
        file.update(server.toString(), now -> now == null ? null : refresh(now, refused));
    return renewed == null ? null : renewed.header();
  }

  private Tokens refresh(Tokens tokens, @Nullable String refused) {
    String fresh = tokens.freshHeader();
    // Another command was first.
    if (fresh != null && !fresh.equals(refused)) return tokens;
    String ended = "Your sign-in at %s has expired. Run 'skep login' again".formatted(server);
    if (tokens.refreshToken().isEmpty()) throw new Problem(ended);
    try {
      return tokens.with(
          IdentityProvider.post(
              tokens.tokenUrl(),
              Map.of(
                  "grant_type", "refresh_token",
                  "refresh_token", tokens.refreshToken(),
                  "client_id", tokens.clientId())));
    } catch (Denial e) {
      throw new Problem(ended + ". " + e.getMessage(), e);
    }
  }
}
