package io.skep.cli.move;

import io.skep.api.Credentials;
import io.skep.cli.connection.CredentialVariables;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import io.skep.mover.http.Authorization;
import io.skep.mover.http.Endpoint;
import io.skep.mover.source.MoveException;
import java.net.URI;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs the mover against the cluster of `--address`, with the credentials of all commands.
final class MoverCalls {
  private static final String HINT =
      "Run 'skep login', or set CAMUNDA_BASIC_AUTH_USERNAME and CAMUNDA_BASIC_AUTH_PASSWORD, or SKEP_TOKEN";

  private MoverCalls() {}

  /// @param work gets the cluster's `/v2`
  /// @throws Problem in place of the mover's failures
  static void run(Server server, Consumer<Endpoint> work) {
    // A wrong address or password is told in the words of all commands, before a source is read.
    try {
      server.get("/topology");
    } catch (Problem.Refusal e) {
      if (!e.isForbidden()) throw e;
    }
    var signer = new Signer(CredentialVariables.of(server.variables(), server.base()));
    URI base = URI.create(server.base() + "/v2");
    try (var api = new Endpoint(base, signer, null, HINT, Endpoint.Patience.USUAL)) {
      work.accept(api);
    } catch (MoveException e) {
      throw problem(e);
    }
  }

  static Problem problem(MoveException failure) {
    String message = String.valueOf(failure.getMessage());
    return failure instanceof MoveException.Misuse
        ? new Problem.Misuse(message)
        : new Problem(message, failure);
  }

  private record Signer(Credentials credentials) implements Authorization {
    @Override
    public @Nullable String atHand() {
      return credentials.current();
    }

    @Override
    public @Nullable String instead(@Nullable String refused) {
      try {
        return credentials.renew(refused);
      } catch (Problem e) {
        throw new MoveException.Unavailable(String.valueOf(e.getMessage()), e);
      }
    }
  }
}
