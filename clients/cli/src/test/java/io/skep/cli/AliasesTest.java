package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AliasesTest {
  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  @ParameterizedTest
  @CsvSource({
    "instances, running, process-instances, ACTIVE",
    "instances, canceled, process-instances, TERMINATED",
    "messages, buffered, messages, KEPT"
  })
  void shouldAcceptTheStatesThatTheConsoleShows(
      String command, String state, String entity, String apiName) {
    shell.run(command + " --state " + state);

    String body = server.sent("POST /v2/" + entity + "/search").getFirst().body();
    assertTrue(body.contains("\"state\":\"" + apiName + "\""), body);
  }

  @ParameterizedTest
  @CsvSource({
    "publish, --keep, --ttl",
    "publish, --key, --correlation-key",
    "publish, --id, --message-id",
    "messages, --key, --correlation-key",
    "operations, --pause, --suspend",
    "operations, --stop, --cancel",
    "cancel, --detach, --no-wait",
    "scale, --replicas, --replication-factor"
  })
  void shouldAcceptTheUsualNameOfAnOption(String command, String name, String alias) {
    var skep = Terminal.line(Map.of(), shell, Set.of(command));
    var spec = skep.getSubcommands().get(command).getCommandSpec();

    assertNotNull(spec.findOption(alias));
    assertSame(spec.findOption(name), spec.findOption(alias));
  }
}
