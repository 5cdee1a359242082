package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AliasesTest {
  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  @ParameterizedTest
  @CsvSource({
    "instance list, running, process-instances, ACTIVE",
    "instance list, canceled, process-instances, TERMINATED",
    "message list, buffered, messages, KEPT"
  })
  void shouldAcceptTheStatesThatTheConsoleShows(
      String command, String state, String entity, String apiName) {
    shell.run(command + " --state " + state);

    String body = server.sent("POST /v2/" + entity + "/search").getFirst().body();
    assertTrue(body.contains("\"state\":\"" + apiName + "\""), body);
  }

  @ParameterizedTest
  @CsvSource({
    "message publish, --keep, --ttl",
    "message publish, --key, --correlation-key",
    "message publish, --id, --message-id",
    "message list, --key, --correlation-key",
    "instance cancel, --detach, --no-wait",
    "cluster scale, --replicas, --replication-factor"
  })
  void shouldAcceptTheUsualNameOfAnOption(String command, String name, String alias) {
    var entry = CommandTree.entryOf(List.of(command.split(" ", -1)));
    var spec = Terminal.tree(Map.of(), shell).add(entry).getCommandSpec();

    assertNotNull(spec.findOption(alias));
    assertSame(spec.findOption(name), spec.findOption(alias));
  }
}
