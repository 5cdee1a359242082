package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.CliFixture.rows;
import static io.skep.bootstrap.cli.Models.ORDER;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.skep.cli.StubServer.Response;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Commands that show the usage of processes, and pause a whole process.
@Tag("slow")
@Tag("cli")
class NoisyProcessCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  @Test
  void shouldAddUpTheUsageOfAllPartitionsByTenantAndProcess() {
    skep.deploy(ORDER);
    skep.deploy(ORDER, "--tenant eu");
    skep.startThree("order --tenant eu -s text=" + "x".repeat(1_000));
    skep.start("order");

    skep.ok("process pause order --tenant eu");

    List<String> rows = rows(skep.ok("process list-usage"));
    assertLinesMatch(
        List.of(
            "PROCESS LOAD TIME INSTANCES ELEMENTS WRITTEN TENANT STATE",
            "order \\d+% \\d+\\.\\d s 3 3 3 kB eu paused since ####-##-## ##:##:## UTC",
            "order \\d+% \\d+\\.\\d s 1 1 0 B <default>"),
        rows);
  }

  @Test
  void shouldReportHoldsAndPartitionsThatDidNotAnswer() {
    skep.deploy(ORDER);
    skep.start("order");
    skep.proxy.once(
        "GET /v2/process-usage",
        skep.patched("{'items':[{'heldOnPartitions':[1,3]}],'missingPartitions':[2]}"));

    var result = skep.run("process list-usage");

    assertContains("held on partitions 1, 3", result.out());
    assertContains("there was no answer from partition 2", result.err());
  }

  @Test
  void shouldPauseAndResumeAProcessAndExplainWhyItsInstancesWait() {
    skep.deploy(ORDER);
    String advanced = skep.start("order");
    String job = skep.activate("pay", "'timeout':600000").get(0).get("jobKey").asText();
    String waiting = skep.start("order");

    assertEquals("Paused process order\n", skep.ok("process pause order"));
    skep.post("/v2/jobs/" + job + "/completion", "{}");

    assertContains("already paused", skep.ok("process pause order"));
    assertContains("but it is paused", skep.fails("start order"));
    assertEquals(0, skep.activate("pay", "'timeout':600000").size());
    assertContains("its process is paused", skep.ok("instance show " + waiting));
    String shown = skep.ok("instance show " + advanced);
    assertContains("its paused process to be resumed", shown);
    assertFalse(shown.contains("joining gateway"), shown);

    assertEquals("Resumed process order\n", skep.ok("process resume order"));
    eventually(() -> assertEquals(List.of("ship"), skep.activeElements(advanced)));
    assertEquals(1, skep.activate("pay", "'timeout':600000").size());
    assertContains("is not paused", skep.ok("process resume order"));
    assertContains("none with this ID was deployed", skep.fails("process pause ordr"));
  }

  @Test
  void shouldMarkAPausedProcessAndItsTimersInLists() {
    String wait = Models.catchEvent("wait", Models.timer("timeDuration", "P1D"));
    for (String id : List.of("paused", "running")) {
      skep.deploy(process(id, wait));
      skep.start(id);
    }

    skep.ok("process pause paused");

    for (String noun : List.of("process", "timer"))
      eventually(
          () -> {
            List<String> rows = rows(skep.ok(noun + " list"));
            assertEquals(3, rows.size());
            for (String row : rows)
              assertEquals(row.contains("paused "), row.endsWith("PROCESS PAUSED"), row);
          });
  }

  @Test
  void shouldNotAdviseToRepeatARequestThatSafeModeHasRefused() {
    skep.proxy.once("GET /v2/process-usage", _ -> Response.problem(503, "It is in safe mode"));

    assertEquals("It is in safe mode", skep.fails("process list-usage").strip());
  }

  @Test
  void shouldShowAndPauseOnlyWhatTheCallerMay() {
    for (String tenant : List.of("<default>", "eu"))
      for (String id : List.of("mine", "other")) {
        skep.deploy(process(id, task("pay")), "--tenant " + tenant);
        skep.start(id + " --tenant " + tenant);
      }
    skep.ok("process pause mine --tenant eu");
    skep.ok("access add-member tenant:<default> user:bob");
    skep.ok(
        "access grant user:bob process-definition mine read_process_instance,suspend_process_instance");

    eventually(() -> assertEquals(0, skep.runAs("bob", "process pause mine").code()));

    assertEquals(1, skep.runAs("bob", "process pause other").code());
    assertEquals(1, skep.runAs("bob", "process resume mine --tenant eu").code());
    assertLinesMatch(
        List.of("PROCESS .*", "mine .* 0 B paused since .*"),
        rows(skep.runAs("bob", "process list-usage").out()));
  }
}
