package io.skep.cli;

import static io.skep.cli.CommandEntry.command;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell.Result;
import io.skep.cli.StubServer.Request;
import io.skep.cli.StubServer.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

class GrammarTest {
  /// The requests with a body that only read.
  private static final String READS =
      "POST .*/(search|statistics.*|explanation|check|tasks/variables)";

  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  @Test
  void shouldHoldForEveryCommand() {
    List<String> violations =
        commands().flatMap(each -> Grammar.violations(each, specOf(each)).stream()).toList();

    assertEquals(List.of(), violations);
  }

  @Command(name = "violator")
  @SuppressWarnings("unused") // The library reads the options.
  static final class Violator {
    @Option(names = "--json")
    private boolean json;

    @Option(names = "--delete")
    private boolean delete;

    @Option(names = "--timeout", paramLabel = "SECONDS")
    private int timeout;

    @Option(names = "--period", paramLabel = "DURATION")
    private int period;

    @Option(names = "--process-id", paramLabel = "ID")
    private String process;

    @Option(names = "--instance", paramLabel = "ID")
    private String instance;

    @Option(names = "--all")
    private boolean all;

    @Option(names = "--yes")
    private boolean yes;
  }

  @Command(name = "mute")
  static final class Mute {}

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pause-jobs     | Violator | Put it under a noun
          jobs list      | Violator | Use one of the singular nouns
          job obliterate | Violator | Use one of the common verbs
          job show       | Violator | Make --delete a verb
          job set        | Violator | Make --timeout a Duration with the label DURATION
          job set        | Violator | Make --period a Duration with the label DURATION
          job list       | Violator | Use the common filter instead of --process-id
          job list       | Violator | Give --instance the label KEY
          job list       | Violator | Add the filter --process
          job list       | Violator | Remove --yes, because the verb changes nothing
          job cancel     | Violator | Add --dry-run, because it changes what a filter selects
          job show       | Mute     | Add --json
          """)
  void shouldFailForACommandThatBreaksARule(String name, String type, String advice) {
    CommandEntry violator = command(name, GrammarTest.class.getName() + "$" + type, "");

    List<String> violations = Grammar.violations(violator, specOf(violator));

    assertTrue(violations.contains(name + ": " + advice), violations::toString);
  }

  /// An export has its own client, and a download writes a file. Some lists read only files.
  static Stream<String> readingCommands() {
    return commands()
        .filter(
            each ->
                each.isReading()
                    && !each.verb().matches("export.*|download|list-erasures|list-log"))
        .map(CommandEntry::name);
  }

  @ParameterizedTest
  @MethodSource("readingCommands")
  void shouldSendNoChangeForAVerbThatReadsWhateverItsFlags(String name) {
    // given
    server.on("*", _ -> Response.problem(404, "There is no such thing"));
    CommandSpec spec = specOf(CommandTree.entryOf(List.of(name.split(" "))));
    var line = new StringBuilder(name);
    for (var parameter : spec.positionalParameters())
      line.append(
          parameter.paramLabel().matches("OWNER|WHAT")
              ? " group:a"
              : parameter.arity().min() > 0 ? " 7" : "");

    // when
    shell.run(line.toString());
    for (OptionSpec option : spec.options())
      if (option.typeInfo().isBoolean() && !option.longestName().equals(Watch.OPTION))
        shell.run(line + " " + option.longestName());

    // then
    assertFalse(server.requests.isEmpty());
    for (Request request : server.requests) {
      String call = request.method() + " " + request.target().split("\\?", 2)[0];
      assertTrue(request.method().equals("GET") || call.matches(READS), call);
    }
  }

  @Test
  void shouldTakeTheSameDurationsInEveryOption() {
    var checked = new ArrayList<String>();
    for (CommandEntry each : commands().toList()) {
      CommandSpec spec = specOf(each);
      for (OptionSpec option : spec.options()) {
        if (!option.paramLabel().equals("DURATION")) continue;
        String line = each.name() + " 7".repeat(spec.positionalParameters().size());
        for (String name : option.names()) {
          String error = shell.run(line + " " + name + "=soon").err();
          assertTrue(
              error.startsWith("Invalid value for option '" + name + "': 'soon' is not a duration"),
              line + ": " + error);
          for (String duration : List.of("120s", "1h30m", "7d", "PT2H"))
            assertFalse(
                shell.run(line + " " + name + "=" + duration).err().contains("Invalid value"),
                line + " " + name);
          checked.add(name);
        }
      }
    }
    assertTrue(checked.containsAll(List.of("--wait", "--ttl", "--keep", "--last", "--backoff")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          incident                       | Usage: skep incident VERB
          instance                       | Usage: skep instance VERB
          instance lsit                  | 'lsit' is not a verb of 'skep instance'. Did you mean 'list'?
          backup lsit                    | 'lsit' is not a verb of 'skep backup'. Did you mean 'list'?
          operation show                 | Missing required parameter: 'KEY'
          operation show 7 --pause       | Unknown option: '--pause'
          backup show 7 --delete         | Unknown option: '--delete'
          task show 7 --due now          | Unknown options: '--due', 'now'
          task set 7                     | Add one of --due, --follow-up, --priority
          worker set-limit ship          | Add one of --max-active, --rate
          worker list-limits a --rate 1  | Unknown options: '--rate', '1'
          cluster scale                  | Add one of --add, --remove, --partitions, --replicas
          backup delete                  | Add one of ID, --cluster
          timer pause order --catch-up   | Unknown option: '--catch-up'
          instance erase --status        | Unknown option: '--status'
          decision show risk             | 'risk' is not the key of an evaluation
          job list --process=            | Add a value for --process
          """)
  void shouldRefuseWhatBelongsToAnotherVerb(String line, String message) {
    Result result = shell.run(line);

    assertEquals(Terminal.MISUSED, result.code(), result::toString);
    assertTrue(result.err().startsWith(message), result::toString);
    assertEquals(List.of(), server.requests);
  }

  @Test
  void shouldShowTheHelpOfEveryNounAndVerb() {
    for (CommandEntry each : commands().toList()) {
      Result help = shell.run(each.name() + " --help");
      assertTrue(help.out().startsWith("Usage: skep " + each.name() + " "), help::toString);
      if (each.verb().isEmpty()) continue;
      Result ofNoun = shell.run(each.head() + " --help");
      assertEquals(0, ofNoun.code());
      assertTrue(ofNoun.out().contains("\n  " + each.verb() + " "), ofNoun::toString);
    }
    assertEquals(List.of(), server.requests);
  }

  private static Stream<CommandEntry> commands() {
    return CommandNames.all().stream().filter(CommandEntry::isRunnable);
  }

  private CommandSpec specOf(CommandEntry entry) {
    return Terminal.tree(Map.of(), shell).add(entry).getCommandSpec();
  }
}
