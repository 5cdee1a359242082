package io.skep.cli.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell;
import io.skep.cli.StubServer;
import io.skep.cli.StubServer.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The server has 10,000 instances with the same outcome, and then one that differs.
class ReplayLimitTest {
  private static final String ROUTE = "POST /v2/process-instances/replay";

  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);
  private String file;

  @BeforeEach
  void addPages(@TempDir Path folder) throws IOException {
    file = Files.writeString(folder.resolve("order.bpmn"), "<definitions/>").toString();
    for (int i = 0; i < 10; i++) server.once(ROUTE, _ -> page("SAME", 1_000, "\"1-1\""));
    server.once(ROUTE, _ -> page("DIFFERENT_PATH", 1, "null"));
  }

  private static Response page(String outcome, int count, String endCursor) {
    return Response.json(
        200,
        """
        {"processDefinitionId":"order","endCursor":%3$s,"groups":[
          {"outcome":"%1$s","obstacle":null,"description":"%1$s","count":%2$d,"examples":[]}]}
        """
            .formatted(outcome, count, endCursor));
  }

  @Test
  void shouldSayThatItHasReplayedOnlyTheLatestInstances() {
    Shell.Result result = shell.run(List.of("replay", file));

    assertEquals(0, result.code(), result::toString);
    assertTrue(result.out().startsWith("10000 instances of 'order', the latest"), result::out);
  }

  @Test
  void shouldReplayAllInstancesForAVerdict() {
    Shell.Result result = shell.run(List.of("replay", file, "--fail-on-difference"));

    assertEquals(1, result.code(), result::toString);
    assertTrue(result.err().contains("Found a difference in 1 instance"), result::err);
  }
}
