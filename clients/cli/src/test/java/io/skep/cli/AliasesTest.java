package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell.Result;
import io.skep.cli.StubServer.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class AliasesTest {
  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  /// The client commands of release 0.4 that are not top-level commands any more.
  private static final String RELEASED =
      """
      instances instance set cancel business-id suspend resume restart erase export import delete
      operations history fail decisions migrate modify jobs workers limit pause-jobs resume-jobs
      messages audit timers fire reschedule start-timers job retry-policy incidents retry publish
      broadcast tasks task claim assign unassign complete directory member grant revoke why
      processes resources status cluster durations throughput backups backup scale recover
      reset-time
      """;

  private static final Map<String, String> EXAMPLES =
      Map.of(
          "KEY",
          "2251799813685249",
          "OWNER",
          "user:ada",
          "HOLDER",
          "group:a",
          "MEMBER",
          "user:ada",
          "WHAT",
          "users",
          "DURATION",
          "5s",
          "TIME",
          "2030-01-02");

  /// What these commands need beside the words that the table has.
  private static final Map<String, String> FURTHER =
      Map.of(
          "instance set", " -s a=1",
          "instance modify", " --move a=b",
          "instance erase", " --yes",
          "job pause", " --type a",
          "job resume", " --type a",
          "timer reschedule", " --by 1h",
          "process durations", " --from 2030-01-01 --to 2030-01-02",
          "process throughput", " --from 2030-01-01 --to 2030-01-02",
          "cluster recover", " --remove 1");

  @Test
  void shouldKeepEveryReleasedName() {
    for (String name : RELEASED.strip().split("\\s+", -1)) {
      assertTrue(CommandNames.has(name), name);
      String help = shell.run(name + " --help").out();
      assertTrue(help.contains("skep " + name + " [-h"), help);
      assertTrue(help.contains("an earlier name of 'skep "), help);
    }
  }

  /// The earlier `complete` takes jobs and tasks, so it sends other requests than the verb of
  /// either noun. `NounCommandsTest` covers those.
  static Stream<CommandEntry> renamed() {
    return CommandNames.all().stream()
        .filter(each -> each.isRunnable() && !each.earlier().isEmpty())
        .filter(each -> !each.earlierName().equals("complete"));
  }

  @ParameterizedTest
  @MethodSource("renamed")
  void shouldRunTheSameClassAndSendTheSameRequestsUnderBothNames(CommandEntry entry) {
    // given
    server.refuse("*", 409, "It is in another state");
    var current = new StringBuilder(entry.name());
    var earlier = new StringBuilder();
    for (String word : entry.earlier().split(" ", -1)) {
      String typed = word.matches("[A-Z]+") ? EXAMPLES.getOrDefault(word, "7") : word;
      boolean isVerb =
          earlier.isEmpty()
              || word.matches(entry.implied().toLowerCase(Locale.ROOT) + "|--why|--download");
      if (!isVerb) current.append(' ').append(typed);
      earlier.append(typed).append(' ');
    }
    String further = FURTHER.getOrDefault(entry.name(), "");

    // when
    Run before = run(earlier + further);
    Run after = run(current + further);

    // then
    assertEquals(List.of(entry.load()), before.classes());
    assertEquals(before, after);
    // Only the launcher can open a backup store.
    assertTrue(
        !before.requests().isEmpty() || entry.verb().equals("list-erasures"), before::toString);
  }

  private record Run(List<Class<?>> classes, List<Request> requests, int code, String err) {}

  private Run run(String line) {
    var classes = new ArrayList<Class<?>>();
    shell.wiring = command -> classes.add(command.getClass());
    server.requests.clear();
    Result result = shell.run(line);
    return new Run(classes, List.copyOf(server.requests), result.code(), result.err());
  }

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
    var spec = Terminal.tree(Map.of(), shell).addEarlier(command).getCommandSpec();

    assertNotNull(spec.findOption(alias));
    assertSame(spec.findOption(name), spec.findOption(alias));
  }
}
