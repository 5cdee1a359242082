package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell.Result;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Behavior that needs no broker. Commands are tested against a broker in `testing/integration`.
class TerminalTest {
  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  @Test
  void shouldKnowAllCommandsByName() {
    var line = Terminal.line(Map.of(), shell, CommandNames.all());
    assertEquals(CommandNames.all(), line.getSubcommands().keySet());
    assertFalse(CommandNames.has("broker"));
  }

  @ParameterizedTest
  @CsvSource({
    "start --wait order, 60",
    "start --wait 5 order, 5",
    "start order --wait=7, 7",
    "start order --wait -s a=1, 60"
  })
  void shouldSayThatAnInstanceHasNotEndedInTime(String line, int seconds) {
    server.refuse("POST /v2/process-instances", 504, "Expected broker 0 to answer");

    String error = shell.run(line).err();

    assertTrue(error.startsWith("Expected the instance to end within " + seconds + " s"), error);
  }

  @Test
  void shouldSuggestHowToFindAServerIfNoneResponds() {
    server.close();

    Result result = shell.run("status");

    assertEquals(Terminal.FAILED, result.code());
    assertTrue(result.err().contains("skep broker"), result.err());
    assertTrue(result.err().contains("--address"), result.err());
  }

  @Test
  @Tag("slow")
  void shouldEscapeControlCharactersInErrors() {
    String text = "\\u001b[2J\\u009b2J\\u202e\\udb40\\udc01";
    server.refuse("POST /v2/process-instances", 400, text);

    assertEquals(text + "\n", shell.run("start order").err());
  }

  @Test
  @Tag("slow")
  void shouldWriteAScriptForTheShell() {
    String script = shell.run("completion").out();
    assertTrue(script.startsWith("#!/usr/bin/env bash"), script);
    assertTrue(script.contains("incidents"));
    assertTrue(script.contains("_picocli_skep_broker"));
  }
}
