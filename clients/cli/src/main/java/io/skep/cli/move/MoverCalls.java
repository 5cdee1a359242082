package io.skep.cli.move;

import io.skep.api.ClientException;
import io.skep.api.Credentials;
import io.skep.api.Endpoint;
import io.skep.cli.connection.CredentialVariables;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import java.net.URI;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs the mover against the cluster of `--address`, with the credentials of all commands.
final class MoverCalls {
  private static final String HINT =
      "Run 'skep login', or set CAMUNDA_BASIC_AUTH_USERNAME and CAMUNDA_BASIC_AUTH_PASSWORD, or SKEP_TOKEN";

  private MoverCalls() {}

  /// @param work gets the cluster's `/v2`
  static void run(Server server, Consumer<Endpoint> work) {
    // Report a wrong address or password like other commands do, before reading a source.
    try {
      server.get("/topology");
    } catch (Problem.Refusal e) {
      if (!e.isForbidden()) throw e;
    }
    var signer = new Signer(CredentialVariables.of(server.variables(), server.base()));
    URI base = URI.create(server.base() + "/v2");
    try (var api = new Endpoint(base, signer, server.trust(), HINT)) {
      work.accept(api);
    }
  }

  /// Ends the whole run if the credentials cannot be renewed.
  private record Signer(Credentials credentials) implements Credentials {
    @Override
    public @Nullable String current() {
      return credentials.current();
    }

    @Override
    public @Nullable String renew(@Nullable String refused) {
      try {
        return credentials.renew(refused);
      } catch (Problem e) {
        throw new ClientException.Unavailable(String.valueOf(e.getMessage()), e);
      }
    }
  }
}
