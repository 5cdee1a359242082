package io.skep.cli.access;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.skep.cli.connection.IdentityProvider;
import io.skep.cli.connection.SavedLogin;
import io.skep.cli.connection.Server;
import io.skep.cli.connection.Tokens;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "logout",
    description = "Deletes the tokens of 'skep login' and revokes the refresh token.")
public final class Logout implements Runnable {
  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    SavedLogin login = server.savedLogin();
    Tokens tokens = login.tokens();
    if (tokens != null) {
      login.save(null);
      revoke(tokens);
    }
    if (output.tookJson(MissingNode.getInstance())) return;
    if (tokens == null) output.say("You were not signed in at %s", login.server());
    else output.say("Signed out of %s", login.server());
  }

  private void revoke(Tokens tokens) {
    if (tokens.revocationUrl().isEmpty() || tokens.refreshToken().isEmpty()) return;
    try {
      IdentityProvider.post(
          tokens.revocationUrl(),
          Map.of(
              "token", tokens.refreshToken(),
              "token_type_hint", "refresh_token",
              "client_id", tokens.clientId()));
    } catch (Problem e) {
      output.warn("The tokens were deleted locally, but not revoked. " + e.getMessage());
    }
  }
}
