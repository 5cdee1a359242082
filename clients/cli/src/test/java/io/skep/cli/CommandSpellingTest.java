package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandSpellingTest {
  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  private static String canonical(String line) {
    return String.join(" ", CommandSpelling.canonical(List.of(line.split(" ", -1))));
  }

  @ParameterizedTest
  @CsvSource({
    "instances list --json, instance list --json",
    "processes ls, process list",
    "get instances, instance list",
    "get instance 7, instance show 7",
    "instance get 7, instance show 7",
    "instance get --json, instance list --json",
    "describe job 7, job show 7",
    "view task 7, task show 7",
    "list views, view list",
    "view view 7, view show 7",
    "get cluster, cluster show",
    "user list, access list users",
    "get groups --json, access list groups --json"
  })
  void shouldUnderstandTheSpellingsOfOtherTools(String typed, String meant) {
    assertEquals(meant, canonical(typed));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "instances order",
        "instances cancel",
        "messages publish",
        "start list",
        "publish show",
        "view list",
        "view delete 7",
        "user ada",
        "user list --roles work"
      })
  void shouldLeaveOtherCommandsAlone(String line) {
    assertEquals(line, canonical(line));
  }

  @Test
  void shouldLeaveEveryDeclaredCommandAlone() {
    for (CommandEntry each : CommandNames.all()) assertEquals(each.name(), canonical(each.name()));
  }

  @Test
  void shouldNotTakeAVerbAfterAPluralForAProcess() {
    shell.run("instances list");

    String body = server.sent("POST /v2/process-instances/search").getFirst().body();
    assertFalse(body.contains("processDefinitionId"), body);
  }
}
