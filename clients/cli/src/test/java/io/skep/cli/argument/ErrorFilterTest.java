package io.skep.cli.argument;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell;
import io.skep.cli.StubServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ErrorFilterTest {
  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  @ParameterizedTest
  @ValueSource(strings = {"incident list", "incident groups", "instance list", "job list"})
  void shouldIgnoreCaseAndWildcardsAsTheConsoleDoes(String command) {
    shell.run(command + " --error smtp*");

    String body = server.requests.getFirst().body();
    assertTrue(body.contains("\"errorMessage\":{\"$containsIgnoreCase\":\"smtp*\"}"), body);
  }
}
