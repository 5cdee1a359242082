package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.CliFixture.parse;
import static io.skep.bootstrap.cli.CliFixture.rows;
import static io.skep.bootstrap.cli.Models.catchEvent;
import static io.skep.bootstrap.cli.Models.late;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static io.skep.bootstrap.cli.Models.timer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Commands for timers and messages.
@Tag("slow")
@Tag("cli")
class EventCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  private static final String WAITING =
      process("order", catchEvent("wait", "<messageEventDefinition messageRef='m1'/>"));

  @Test
  void shouldListPauseAndResumeStartTimers() {
    skep.deploy(
        Models.definitions(
            "other",
            "<startEvent id='day'>" + timer("timeDate", "2100-01-01T00:00:00Z") + "</startEvent>"));
    skep.deploy(
        process("order", late())
            .replace(
                "</process>",
                "<startEvent id='night'>"
                    + timer("timeCycle", "R/2100-01-02T03:04:05Z/P1D")
                    + "</startEvent></process>"));
    skep.start("order");

    assertEquals(
        """
        DUE                      TYPE         PROCESS  ELEMENT  INSTANCE  FIRES               KEY
        2100-01-02 03:04:05 UTC  START_EVENT  order    night              indefinitely (P1D)  ################
        """,
        masked(skep.ok("timer list order --type start_event")));

    assertEquals("Paused the start timers of order\n", skep.ok("timer pause order"));
    assertContains("indefinitely (P1D), when resumed", skep.ok("timer list order"));

    assertEquals("Resumed the start timers of order\n", skep.ok("timer resume order --catch-up"));
    assertEquals("false", skep.single("timer list order --type start_event", "isSuspended"));
    assertTrue(
        parse(skep.proxy.sent("POST /v2/start-timers/resumption").getFirst().body())
            .get("catchUp")
            .asBoolean());
  }

  @Test
  void shouldPauseStartTimersOfAnUnknownProcessOnlyInAdvance() {
    assertContains("unknown", skep.fails("timer pause unknown"));
    skep.ok("timer pause unknown --in-advance");
  }

  @Test
  void shouldRescheduleAndFireOneTimer() {
    skep.deploy(process("order", late(), task("pay")));
    String instance = skep.start("order");

    String out =
        skep.ok("timer reschedule " + skep.single("timer list", "timerKey") + " --by -30m");
    assertEquals(
        "Rescheduled the timer; its key is now " + skep.single("timer list", "timerKey") + "\n",
        out);
    assertEquals("2099-12-31T23:30:00.000Z", skep.single("timer list", "dueDate"));

    skep.ok("timer reschedule " + skep.single("timer list", "timerKey") + " --to 2101-01-02");
    assertEquals("2101-01-02T00:00:00.000Z", skep.single("timer list", "dueDate"));

    assertEquals(
        "Fired the timer in instance " + instance + "\n",
        skep.ok("timer fire " + skep.single("timer list", "timerKey")));
    assertEquals(List.of("pay"), skep.activeElements(instance));
  }

  @Test
  void shouldAskBeforeItFiresTheTimersOfAFilter() {
    skep.deploy(process("order", late()));
    skep.startThree("order");
    String later = skep.start("order");
    skep.ok(
        "timer reschedule "
            + skep.single("timer list --instance " + later, "timerKey")
            + " --to 2101-01-01");
    String line = "timer fire --process order --element late --due-before 2100-01-02";

    assertContains("Fire 3 timers?", skep.run(line).err());
    assertEquals(4, skep.list("timer list", "timerKey").size());
    skep.ok(line + " --yes");

    assertEquals(later, skep.single("timer list", "processInstanceKey"));
  }

  @Test
  void shouldExplainWhyAMessageWasNotCorrelated() {
    skep.deploy(WAITING);
    String instance = skep.start("order -s id=a");
    eventually(
        () ->
            assertEquals(
                """
        NAME  CORRELATION KEY  PROCESS  ELEMENT  INSTANCE          SINCE
        paid  a                order    wait     ################  ####-##-## ##:##:## UTC
        """,
                masked(skep.ok("message list-subscriptions"))));
    String published = skep.ok("message publish paid% --key a --keep 3600 --id first");
    String message = skep.single("message list", "messageKey");

    String out = skep.ok("message show " + message);

    assertEquals("Published " + message + "\n", published);
    assertContains("in instance " + instance, out);
    assertEquals(
        """
        Message 'paid%' with correlation key 'a', published ####-##-## ##:##:## UTC: BUFFERED
        The closest match is 'wait' of 'order' in instance ################
          The names differ in spelling: the message is named 'paid%', but the subscription expects 'paid'.
        """,
        masked(out));
    assertEquals(
        List.of(
            "MESSAGE NAME CORRELATION KEY ID STATE PUBLISHED BUFFERED UNTIL",
            "################ paid% a first BUFFERED ####-##-## ##:##:## UTC ####-##-## ##:##:## UTC"),
        rows(skep.ok("message list")));
  }

  @Test
  void shouldAssignABusinessIdAndPublishForIt() {
    skep.deploy(
        process(
            "order", task("pay"), catchEvent("wait", "<messageEventDefinition messageRef='m1'/>")));
    String instance = skep.start("order -s id=k");

    assertEquals(
        "Instance " + instance + " has the business ID A-1\n",
        skep.ok("instance set-business-id " + instance + " A-1"));
    skep.ok("message publish paid --key k --keep 3600 --business-id B-1 -s from=B");
    skep.ok("message publish paid --key k --keep 3600 --business-id A-1 -s from=A");
    skep.ok("job complete " + skep.jobOf(instance));

    eventually(() -> assertEquals("COMPLETED", skep.single("instance list -b A-1", "state")));
    assertEquals(List.of("from=\"A\"", "id=\"k\""), skep.variables(instance));
  }
}
