package io.skep.bootstrap.kubernetes;

import io.skep.api.ClientException;
import io.skep.api.Connection;
import io.skep.api.Credentials;
import io.skep.api.Trust;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the Job of the chart's `restart.yaml` runs. Only the chart of the same release calls it.
public final class RestartJob {
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /// A restarted broker may have to copy a large history.
  private static final Duration PATIENCE = Duration.ofMinutes(30);

  private RestartJob() {}

  /// Exits with 1 if the restart is not complete.
  ///
  /// @param arguments the host and port of the Kubernetes API, the directory with the service
  ///   account's files, the brokers' monitoring port, and the names of their StatefulSets
  public static void main(String[] arguments) throws InterruptedException {
    URI address = StatefulSets.address("https", arguments[0], Integer.parseInt(arguments[1]));
    Path account = Path.of(arguments[2]);
    var trust = new Trust(account.resolve("ca.crt").toString(), "the service account");
    var token = new Token(account.resolve("token"));
    Duration timeout = StatefulSets.TIMEOUT;
    try (var api = new Connection(address, token, trust.context(), timeout, timeout)) {
      List<String> names = List.of(arguments).subList(4, arguments.length);
      String namespace = read(account.resolve("namespace"));
      var pods = new StatefulSets(api, namespace, names, Integer.parseInt(arguments[3]));
      new RollingRestart(pods, System.out::println).run(PAUSE, PATIENCE);
    } catch (ClientException e) {
      System.err.println(e.getMessage());
      System.exit(1);
    }
  }

  /// Kubernetes replaces the file before the token expires.
  private record Token(Path file) implements Credentials {
    @Override
    public String current() {
      return "Bearer " + read(file);
    }

    @Override
    public String renew(@Nullable String refused) {
      return current();
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw new ClientException(
          "Cannot read '%s': %s".formatted(file, ClientException.reason(e)), e);
    }
  }
}
