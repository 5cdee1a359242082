package io.skep.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Behavior that needs no broker. Commands are tested against a broker in `testing/integration`.
class TerminalTest {
  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  @Test
  void shouldKnowAllCommandsByName() {
    for (CommandEntry each : CommandNames.all())
      if (each.isRunnable()) assertTrue(CommandNames.has(each.head()), each::name);
    assertFalse(CommandNames.has("broker"));
    assertFalse(CommandNames.has(""));
  }

  @ParameterizedTest
  @CsvSource({
    "start --wait order, 1m",
    "start --wait 5 order, 5s",
    "start --wait 10s order, 10s",
    "start order --wait=7, 7s",
    "start order --wait 1h30m, 1h 30m",
    "start order --wait -s a=1, 1m"
  })
  void shouldSayThatAnInstanceHasNotEndedInTime(String line, String time) {
    server.refuse("POST /v2/process-instances", 504, "Expected broker 0 to answer");

    String error = shell.run(line).err();

    assertTrue(error.startsWith("The instance is still running after " + time + "."), error);
  }

  @Test
  void shouldNameTheCallersTenantAfterADenialInTheDefaultOne() {
    server.refuse("POST /v2/process-instances", 403, "tenant is not authorized");
    String me = "{\"tenants\":[{\"tenantId\":\"north\"}]}";
    server.on("GET /v2/authentication/me", _ -> StubServer.Response.json(200, me));

    assertTrue(shell.run("start payout").err().endsWith("Use your tenant: --tenant north\n"));
    assertFalse(shell.run("start payout --tenant north").err().contains("--tenant"));
  }

  @Test
  void shouldSuggestHowToFindAServerIfNoneResponds() {
    server.close();

    Result result = shell.run("cluster status");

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
    assertTrue(script.contains("_picocli_skep_incident_list"));
    assertTrue(script.contains("_picocli_skep_broker"));
    assertEquals(script, shell.run("completion bash").out());
    assertEquals(Terminal.MISUSED, shell.run("completion fish").code());
  }

  @Test
  @Tag("slow")
  @DisabledOnOs(OS.WINDOWS)
  void shouldCompleteProcessIds(@TempDir Path directory) throws IOException {
    // given
    String page =
        "{\"items\":[{\"processDefinitionId\":\"pay\"},{\"processDefinitionId\":\"order\"}],\"page\":{}}";
    server.on("POST /v2/process-definitions/search", _ -> StubServer.Response.json(200, page));
    String calls =
        """
        skep() { printf '%s'; }
        try() { COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _complete_skep_or_process; echo "${COMPREPLY[*]}"; }
        try skep start or
        try skep job list --process ""
        try skep inst
        """
            .formatted(shell.run("completion --process-ids").out());
    Path script = Files.writeString(directory.resolve("s"), shell.run("completion").out() + calls);

    // when
    Process bash = new ProcessBuilder("bash", script.toString()).redirectErrorStream(true).start();

    // then
    assertEquals(
        "order\norder pay\ninstance\n", new String(bash.getInputStream().readAllBytes(), UTF_8));
  }
}
