package io.skep.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.FreePorts;
import io.skep.bootstrap.command.ExitCodes;
import io.skep.cli.CommandEntry;
import io.skep.cli.CommandNames;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MainTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @TempDir Path directory;

  @Test
  void shouldShowHelpAndVersion() {
    assertEquals(ExitCodes.OK, run(Map.of(), "--help"));
    assertTrue(out().startsWith("Usage: skep COMMAND"));
    assertEquals(ExitCodes.OK, run(Map.of(), "version"));
    assertTrue(
        out().matches("(?s).*Skep \\d+\\.\\d+\\.\\d+\\S*, speaks Zeebe 8\\.10\\.0\\R"), out());
    assertEquals("", err());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "broker",
        "gateway",
        "config",
        "restore",
        "user",
        "bench",
        "instance",
        "instance list",
        "backup verify"
      })
  void shouldShowTheHelpOfACommand(String command) {
    assertEquals(ExitCodes.OK, run(Map.of(), (command + " --help").split(" ")));
    String help = out();
    out.reset();
    assertEquals(ExitCodes.OK, run(Map.of(), ("help " + command).split(" ")));

    assertTrue(help.startsWith("Usage: skep " + command + " "), help);
    assertEquals(help, out());
    assertEquals("", err());
  }

  @Test
  void shouldReadTheLastConfigurationFileAndWarnAboutTheOther() throws Exception {
    // given
    Path first =
        Files.writeString(directory.resolve("a.yaml"), "zeebe.broker.cluster.clusterName: first");
    Path last =
        Files.writeString(directory.resolve("b.yaml"), "zeebe.broker.cluster.clusterName: last");

    // when
    int code = run(Map.of(), "config", "--config", first.toString(), "--config=" + last);

    // then
    assertEquals(ExitCodes.OK, code);
    assertTrue(out().contains("clusterName: last"), out());
    assertEquals(1, err().lines().count(), err());
    assertTrue(err().startsWith("Warning: '" + first + "' is ignored"), err());
  }

  @Test
  void shouldListEveryCommandInTheHelp() {
    assertEquals(ExitCodes.OK, run(Map.of(), "--help"));

    String help = out().replace("\n    ", "");
    for (String name : CommandNames.OF_THE_PROGRAM) assertTrue(lists(help, name, ""), name);
    for (CommandEntry each : CommandNames.all())
      assertTrue(lists(help, each.head(), each.verb()), each::name);
  }

  private static boolean lists(String help, String word, String verb) {
    return help.lines()
        .anyMatch(line -> line.matches("  (\\w+, )*%s[ ,].*%s.*".formatted(word, verb)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"version", "help"})
  void shouldListTheOptionsOfACommandWithoutSettings(String command) {
    assertEquals(ExitCodes.OK, run(Map.of(), command, "--help"));

    assertTrue(out().startsWith("Usage: skep " + command), this::out);
    assertTrue(out().contains("\n  --help, -h "), this::out);
  }

  @Test
  void shouldFitTheHelpOnOneScreen() {
    assertEquals(ExitCodes.OK, run(Map.of(), "--help"));

    assertTrue(out().lines().count() <= 40, this::out);
    assertEquals(List.of(), out().lines().filter(line -> line.length() > 100).toList());
  }

  @Test
  void shouldShowTheConfigurationAndItsSourcesAsYaml() throws Exception {
    // given
    Path file = directory.resolve("a.yaml");
    Files.writeString(file, "zeebe.broker.cluster.clusterName: 'it''s: #1'\n");

    // when
    int code =
        run(
            Map.of("ZEEBE_BROKER_CLUSTER_NODEID", "0", "ZEEBE_BROKER_DATA_RUNTIMEDIRECTORY", "x"),
            "config",
            "--config",
            file.toString(),
            "--zeebe.broker.data.directory=/var/x");
    String page = out();

    // then
    assertEquals(ExitCodes.OK, code);
    assertTrue(page.contains("# file: " + file), page);
    assertTrue(page.contains("# warning: ZEEBE_BROKER_DATA_RUNTIMEDIRECTORY has no effect"), page);
    assertTrue(page.contains("zeebe.broker.cluster.clusterName: 'it''s: #1'"), page);
    assertTrue(
        page.matches("(?s).*nodeId: 0 +# environment variable ZEEBE_BROKER_CLUSTER_NODEID\n.*"));
    assertTrue(page.contains("# command line --zeebe.broker.data.directory"), page);

    // and it can be read again
    Path again = directory.resolve("b.yaml");
    Files.writeString(again, page);
    out.reset();
    assertEquals(ExitCodes.OK, run(Map.of(), "config", "--config", again.toString()));
    assertTrue(out().contains("zeebe.broker.cluster.clusterName: 'it''s: #1'"), out());
  }

  @Test
  void shouldPrintEachProblemOnALineAndFail() {
    // when
    int code =
        run(
            Map.of("ZEEBE_BROKER_NETWORK_HOSTS", "x"),
            "config",
            "--zeebe.broker.cluster.nodeId=no");

    // then
    assertEquals(ExitCodes.FAILED, code);
    assertEquals(2, err().lines().count());
    assertEquals("", out());
  }

  @Test
  void shouldTellMisuseFromFailure() {
    // when
    int code = run(Map.of(), "brokr");

    // then
    assertEquals(ExitCodes.MISUSED, code);
    assertEquals(
        List.of("Unknown command 'brokr'. Did you mean 'broker'?", "See skep --help"),
        err().lines().toList());
  }

  @Test
  void shouldWarnThatARestoreIgnoresTheSettingsForStartup() {
    // when
    run(
        Map.of("SKEP_BROKER_RESTORE_MODE", "RESTORE", "SKEP_BROKER_RESTORE_BACKUPID", "3"),
        "restore",
        "--backup=7",
        "--to=" + directory.resolve("data"),
        "--zeebe.broker.data.backup.store=FILESYSTEM",
        "--zeebe.broker.data.backup.filesystem.basePath=" + directory.resolve("store"));

    // then
    assertTrue(out().contains("Warning: skep.broker.restore.backupId is ignored"), this::err);
    assertFalse(out().contains("restore.mode"), this::out);
  }

  @Test
  void shouldHandOverToTheLoadGenerator() {
    // when
    int code = run(Map.of(), "bench", "--rates", "5");

    // then
    assertEquals(ExitCodes.MISUSED, code);
    assertTrue(err().endsWith("See skep bench --help" + System.lineSeparator()), err());
  }

  @Test
  void shouldFailWithOneLineAndReleaseItsPortsWhenAPortIsTaken() throws Exception {
    // given
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int monitoring = FreePorts.any();

      // when
      int code =
          run(
              Map.of(),
              "broker",
              "--zeebe.broker.network.host=127.0.0.1",
              "--zeebe.broker.data.directory=" + directory.resolve("data"),
              "--zeebe.broker.network.monitoringApi.port=" + monitoring,
              "--zeebe.broker.network.internalApi.port=0",
              "--zeebe.broker.network.commandApi.port=" + taken.getLocalPort(),
              "--zeebe.broker.gateway.network.port=0");

      // then
      assertEquals(ExitCodes.FAILED, code);
      assertEquals(1, err().lines().count(), err());
      assertTrue(err().contains(Integer.toString(taken.getLocalPort())), err());
      assertFalse(err().contains("Exception"), err());
      new ServerSocket(monitoring, 1, InetAddress.getLoopbackAddress()).close();
    }
  }

  @Test
  void shouldTellWithoutAServerWhetherAConvertedModelDeploys() throws Exception {
    // given
    String model =
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t">
          <process id="p" isExecutable="true">
            <startEvent id="start"/>
            <%s id="next"/>
          </process>
        </definitions>""";
    Path good = Files.writeString(directory.resolve("good.bpmn"), model.formatted("userTask"));
    Path bad = Files.writeString(directory.resolve("bad.bpmn"), model.formatted("subProcess"));

    // then
    assertEquals(ExitCodes.OK, run(Map.of(), "convert", "--dry-run", good.toString()), out());
    assertEquals(ExitCodes.FAILED, run(Map.of(), "convert", "--dry-run", bad.toString()));
    assertTrue(out().contains("bad.bpmn:4: error: next: Deployment would reject it: "), out());
  }

  private int run(Map<String, String> variables, String... arguments) {
    return new Main(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), variables)
        .run(List.of(arguments));
  }

  private String out() {
    return out.toString(UTF_8);
  }

  private String err() {
    return err.toString(UTF_8);
  }
}
