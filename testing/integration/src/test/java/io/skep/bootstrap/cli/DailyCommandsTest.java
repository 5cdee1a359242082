package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The commands and options that users of other tools try first.
@Tag("slow")
@Tag("cli")
class DailyCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  @Test
  void shouldFindAndShowAnIncident() {
    // given
    skep.deploy(Models.ORDER);
    String job = skep.jobOf(skep.start("order -b A-1"));
    skep.post("/v2/jobs/" + job + "/failure", "{\"retries\":0,\"errorMessage\":\"SMTP 451\"}");

    // when
    String incident = skep.single("incident list --error smtp --since 1h", "incidentKey");
    skep.ok("note add " + incident + " Waiting");
    skep.ok("note add A-1 Other");

    // then
    String shown = skep.ok("incident show " + incident);
    for (String part : List.of("JOB_NO_RETRIES at pay: open", "  SMTP 451\n", "Waiting"))
      assertContains(part, shown);
    assertFalse(shown.contains("Other"), shown);
    assertEquals(List.of(), skep.list("incident list --since 2100-01-01", "incidentKey"));
  }

  @Test
  void shouldDeleteAProcessOnlyIfNoInstanceRuns() {
    // given
    skep.deploy(Models.ORDER);
    skep.deploy(process("order", Models.task("pay")));
    skep.start("order -b 1001");
    assertEquals(2, skep.json("process show order").path("items").size());
    assertContains("nothing was deleted", skep.fails("process delete order --yes"));
    skep.ok("instance cancel 1001");

    // when
    assertContains("Would delete 2 versions", skep.ok("process delete order --dry-run"));
    assertContains("Add --yes", skep.run("process delete order").err());
    assertContains("Deleted 1 version of", skep.ok("process delete order --version 1 --yes"));
    assertContains("Deleted 1 version of", skep.ok("process delete order --yes"));

    // then
    skep.fails("start order");
  }

  @Test
  void shouldNameElementsInTables() {
    skep.deploy(Models.ORDER.replace("id='pay'", "id='pay' name='Charge the card'"));
    String instance = skep.start("order");

    assertContains("Charge the card (pay)", skep.ok("job list"));
    assertContains("Charge the card (pay)", skep.ok("instance show " + instance));
    assertContains("Charge the card (pay)", skep.ok("instance history " + instance));
  }

  @Test
  void shouldSortByEveryOfferedColumn() {
    skep.deploy(Models.ORDER);
    skep.start("order -b B");
    skep.start("order -b A");
    skep.start("order -b C");

    assertEquals(
        List.of("A", "B", "C"),
        skep.json("instance list --sort business-id").findValuesAsText("businessId"));
    for (String noun : List.of("instance", "incident", "job", "task", "process")) {
      String offered = skep.run(noun + " list --sort none").err().split("one of |;", -1)[1];
      for (String column : offered.split(", ", -1)) skep.ok(noun + " list --sort " + column);
    }
  }

  @Test
  void shouldClaimAndListTasksAsTheCaller() {
    // given
    skep.deploy(process("review", element("userTask", "approve", "<zeebe:userTask/>")));
    skep.start("review");
    String task = skep.single("task list", "userTaskKey");

    // when
    skep.ok("task claim " + task);

    // then
    assertContains("demo at ", skep.ok("whoami"));
    assertEquals("demo", skep.single("task list --assignee @me", "assignee"));
  }
}
