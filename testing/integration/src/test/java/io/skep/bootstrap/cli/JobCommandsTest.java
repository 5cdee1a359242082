package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.CliFixture.parse;
import static io.skep.bootstrap.cli.CliFixture.rows;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Commands for jobs and their incidents.
@Tag("slow")
@Tag("cli")
class JobCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  private String instance;
  private String job;

  @BeforeEach
  void startAnInstance() {
    skep.deploy(Models.ORDER);
    instance = skep.start("order");
    job = skep.jobOf(instance);
  }

  private String failWithIncident() {
    skep.ok("job fail " + job + " -m No");
    return skep.single("incident list", "incidentKey");
  }

  @Test
  void shouldListJobsByAPattern() {
    assertEquals("Completed\n", skep.ok("job complete " + job + " -s a=1"));

    assertEquals(job, skep.single("job list --type pa*", "jobKey"));
    assertEquals(
        """
        KEY               TYPE  STATE      RETRIES  WORKER  ELEMENT  INSTANCE          ERROR  NEXT RETRY
        ################  ship  CREATED    3                ship     ################
        ################  pay   COMPLETED  3                pay      ################
        """,
        masked(skep.ok("job list")));
    assertEquals(List.of("a=1"), skep.variables(instance));
  }

  @Test
  void shouldFailAJobWithoutRetriesByDefault() {
    String out = skep.ok("job fail " + job + " -m No");

    assertEquals(
        "Failed job %s; retries left: 0\nIncident %s: No\n"
            .formatted(job, skep.single("incident list", "incidentKey")),
        out);
  }

  @Test
  void shouldThrowAnErrorWithVariables() {
    skep.deploy(
        process(
                "order",
                task("pay"),
                "<boundaryEvent id='caught' attachedToRef='pay'><errorEventDefinition errorRef='e'/></boundaryEvent>")
            .replace("<process ", "<error id='e' errorCode='E'/><process "));
    String catching = skep.start("order");
    String thrower = skep.jobOf(catching);

    assertEquals(
        "Job " + thrower + " has thrown the error E\n",
        skep.ok("job fail " + thrower + " -m No --error E -s a=1"));

    assertEquals(catching, skep.single("instance list --state completed", "processInstanceKey"));
    assertEquals(List.of("a=1"), skep.variables(catching));
    assertEquals("No", skep.json("job show " + thrower).get("errorMessage").asText());
  }

  @Test
  void shouldShowTheNextTryAndNumberTheLastFailures() {
    for (int i = 1; i < 12; i++) skep.ok("job fail " + job + " --retries 3 -m busy");
    skep.ok("job fail " + job + " --retries 2 --backoff 3600 -m 'closed\n\tat Bank.pay'");

    List<String> lines = rows(skep.ok("job show " + job));

    assertEquals(
        List.of(
            "Job ################ of type pay at pay in instance ################: failed, 2 retries left",
            "Next retry at ####-##-## ##:##:## UTC",
            "",
            "FAILURE TIME RETRIES ERROR"),
        lines.subList(0, 4));
    assertEquals("12 ####-##-## ##:##:## UTC 2 closed", lines.getLast());
    assertTrue(lines.size() < 4 + 12, "Expected the first failures to be left out");
    JsonNode failed = skep.json("job show " + job);
    assertEquals(
        Duration.ofHours(1),
        Duration.between(
            Instant.parse(failed.get("failures").findValuesAsText("time").getLast()),
            Instant.parse(failed.get("nextRetryTime").asText())));

    assertEquals("Job " + job + " is waiting for a worker\n", skep.ok("job retry " + job));
    assertEquals(1, skep.activate("pay", "'timeout':3600000").size());
  }

  @ParameterizedTest
  @CsvSource({"complete, COMPLETED", "fail, FAILED"})
  void shouldOverrideALeaseOnlyWhenAskedTo(String command, String state) {
    skep.activate("pay", "'timeout':3600000,'withLease':true");

    assertContains("add --override-lease", skep.fails("job " + command + " " + job));
    skep.ok("job " + command + " " + job + " --override-lease");

    assertEquals(state, skep.single("job list --type pay", "state"));
  }

  @Test
  void shouldGiveAFailedJobNewRetriesAndResolveItsIncident() {
    String incident = failWithIncident();

    assertEquals(
        "Retried pay in instance " + instance + "\n",
        skep.ok("incident retry " + incident + " --retries 2"));

    assertEquals("2", skep.single("job list", "retries"));
    assertEquals("No incidents\n", skep.ok("incident list"));
  }

  @Test
  void shouldFailIfAnIncidentComesAgain() {
    skep.deploy(
        process(
            "order", element("serviceTask", "send", "<zeebe:taskDefinition type='=missing'/>")));
    skep.start("order");

    String error = skep.fails("incident retry " + skep.single("incident list", "incidentKey"));

    assertEquals(
        "The retry failed with incident %s: %s\n"
            .formatted(
                skep.single("incident list", "incidentKey"),
                skep.single("incident list", "errorMessage")),
        error);
  }

  @Test
  void shouldWaitUntilARetriedJobIsDone() {
    String incident = failWithIncident();
    skep.proxy.requests.clear();
    skep.proxy.once(
        "POST /v2/jobs/search",
        skep.followedBy(() -> skep.post("/v2/jobs/" + job + "/completion", "{}")));

    skep.ok("incident retry " + incident + " --wait 600");

    assertEquals(2, skep.proxy.sent("POST /v2/jobs/search").size());
  }

  @Test
  void shouldEscapeControlCharactersInTablesAndJson() {
    String message =
        "\u001b[2Jgone\nnext\u009b2J" + Character.toString(0x202e) + Character.toString(0xe0001);
    skep.ok("job fail " + job + " -m '" + message + "'");

    assertEquals(
        """
        KEY               TYPE            PROCESS  ELEMENT  INSTANCE          SINCE                    MESSAGE
        ################  JOB_NO_RETRIES  order    pay      ################  ####-##-## ##:##:## UTC  \\u001b[2Jgone\\nnext\\u009b2J\\u202e\\udb40\\udc01
        """,
        masked(skep.ok("incident list")));
    String json = skep.ok("incident list --json");
    assertTrue(json.chars().allMatch(c -> c == '\n' || (c >= ' ' && c <= '~')), json);
    assertEquals(message, parse(json).at("/items/0/errorMessage").asText());
  }

  @Test
  void shouldPrintTheResponseUnchangedAsJson() {
    JsonNode response =
        skep.post("/v2/jobs/search", "{'sort':[{'field':'jobKey','order':'DESC'}]}");

    assertEquals(response.toPrettyString() + "\n", skep.ok("job list --json"));
  }
}
