package io.skep.cli.task;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell;
import io.skep.cli.StubServer;
import io.skep.cli.StubServer.Response;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnTasksTest {
  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  @ParameterizedTest
  @CsvSource({
    "task list --assignee @me, POST /v2/tasks/search",
    "task claim 7, POST /v2/user-tasks/7/assignment",
    "task assign 7 @me, POST /v2/user-tasks/7/assignment"
  })
  void shouldSendTheNameOfTheCaller(String line, String route) {
    server.on("GET /v2/authentication/me", _ -> Response.json(200, "{\"username\":\"ada\"}"));

    shell.run(line);

    String body = server.sent(route).getFirst().body();
    assertTrue(body.contains("\"assignee\":\"ada\""), body);
  }
}
