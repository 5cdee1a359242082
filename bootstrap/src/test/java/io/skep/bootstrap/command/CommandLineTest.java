package io.skep.bootstrap.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.adapter.config.Role;
import io.skep.bootstrap.command.CommandLine.Task;
import io.skep.bootstrap.command.CommandLine.UsageException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandLineTest {

  @ParameterizedTest
  @CsvSource({
    "broker, RUN, BROKER",
    "gateway, RUN, GATEWAY",
    "config, SHOW_CONFIGURATION, BROKER",
    "config broker, SHOW_CONFIGURATION, BROKER",
    "config gateway, SHOW_CONFIGURATION, GATEWAY",
    "version, SHOW_VERSION, BROKER",
    "--version, SHOW_VERSION, BROKER",
    "help, SHOW_HELP, BROKER",
    "-h, SHOW_HELP, BROKER",
    "broker --help, SHOW_HELP, BROKER",
    "backup verify, VERIFY_BACKUP, BROKER",
  })
  void shouldKnowItsCommands(String line, Task task, Role role) {
    // when
    CommandLine parsed = parse(line);

    // then
    assertEquals(task, parsed.task());
    assertEquals(role, parsed.role());
    assertEquals(List.of(), parsed.configFiles());
  }

  @Test
  void shouldTakeFileAndSettingsInAnyOrder() {
    // when
    CommandLine before = parse("--config a.yaml --x.y=z broker");
    CommandLine after = parse("broker --x.y=z --config=a.yaml");

    // then
    assertEquals(
        new CommandLine(Task.RUN, Role.BROKER, List.of(Path.of("a.yaml")), List.of("x.y=z")),
        after);
    assertEquals(after, before);
  }

  @ParameterizedTest
  @CsvSource({
    "'', 'Add a command, such as broker, deploy, start or instance list'",
    "launch, 'Unknown command ''launch'''",
    "deplyo a.bpmn, 'Unknown command ''deplyo''. Did you mean ''deploy''?'",
    "instances, 'Unknown command ''instances''. Did you mean ''instance''?'",
    "backups verify, 'Unknown command ''backups''. Did you mean ''backup''?'",
    "pause-jobs --type pay, 'Unknown command ''pause-jobs'''",
    "retry -y, 'Put a noun before ''retry'': incident, job'",
    "backup verify -x, 'Unknown option -x. Use --config, --KEY=VALUE or --help'",
    "pause 7, 'Put a noun before ''pause'': process, operation, job, timer'",
    "--address host:8080 cluster status, 'Put ''cluster'' first, and its options after it'",
    "config node, 'Unknown role ''node''. Use broker or gateway'",
    "broker gateway, 'Remove ''gateway''. Only options can follow ''broker'''",
    "broker --config, 'Add a file after --config'",
    "broker -x, 'Unknown option -x. Use --config, --KEY=VALUE or --help'",
  })
  void shouldSayWhatMakesNoSense(String line, String message) {
    // when
    var failure = assertThrows(UsageException.class, () -> parse(line));

    // then
    assertEquals(message, failure.getMessage());
  }

  @Test
  void shouldLeaveTheOptionsOfTheLoadGeneratorToIt() {
    // when
    CommandLine parsed = parse("bench --rate 5 --help");

    // then
    assertEquals(
        new CommandLine(Task.BENCH, Role.BROKER, List.of(), List.of("--rate", "5", "--help")),
        parsed);
  }

  @Test
  void shouldStartAGatewayWhereAContainerAsksForOneAndNoCommandIsGiven() {
    // given
    var variables = Map.of("ZEEBE_STANDALONE_GATEWAY", "true");

    // when
    CommandLine without = CommandLine.parse(List.of(), variables);
    CommandLine with = CommandLine.parse(List.of("broker"), variables);

    // then
    assertEquals(Role.GATEWAY, without.role());
    assertEquals(Role.BROKER, with.role());
  }

  private static CommandLine parse(String line) {
    return CommandLine.parse(line.isEmpty() ? List.of() : List.of(line.split(" ")), Map.of());
  }
}
