package io.skep.cli.connection;

import io.skep.api.Request;
import io.skep.cli.output.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The [Server] of a command that can change something, with the option for an idempotency key.
public final class ChangingServer extends Server {
  /// Leaves room for the number of a further request within the server's 255 characters.
  private static final int MAX_LENGTH = 240;

  private static final List<String> READS = List.of("/search", "/dry-run");

  @Option(
      names = "--idempotency-key",
      paramLabel = "KEY",
      description = "Make the change only once, even if the command is repeated with this key")
  private @Nullable String key;

  private int changes;

  public boolean hasIdempotencyKey() {
    return key != null;
  }

  /// The first change gets the key itself. Further ones, such as those for more instances, get the
  /// key with their number.
  @Override
  Request prepared(Request request) {
    if (key == null) return request;
    if (READS.stream().anyMatch(request.path()::endsWith)) return request;
    if (key.isBlank() || !key.matches("[ -~]{1,%d}".formatted(MAX_LENGTH)))
      throw new Problem.Misuse(
          "Use 1 to %d printable ASCII characters for --idempotency-key, not '%s'"
              .formatted(MAX_LENGTH, key));
    changes++;
    return request.with("Idempotency-Key", changes == 1 ? key : key + "#" + changes);
  }
}
