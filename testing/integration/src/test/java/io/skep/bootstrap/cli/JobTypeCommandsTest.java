package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.CliFixture.parse;
import static io.skep.bootstrap.cli.CliFixture.rows;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Commands for the limits, pauses, retry policies and workers of job types.
@Tag("slow")
@Tag("cli")
class JobTypeCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  private static String modelWithJobType(String type) {
    return process(
        "order", element("serviceTask", "work", "<zeebe:taskDefinition type='" + type + "'/>"));
  }

  @Test
  void shouldSetAndRemoveALimit() {
    String out =
        skep.ok(
            "worker set-limit a/b --tenant eu --max-active 5 --rate 100 --period 1m --key a.b --max-active-per-key 2 --rate-per-key 3");

    assertEquals("Set the limit of a/b\n", out);
    assertEquals("eu", skep.single("worker list-limits a/b", "tenantId"));
    assertEquals(
        parse(
            "{'maxActive':5,'rate':100,'period':60000,'key':'a.b','maxActivePerKey':2,'ratePerKey':3}"),
        skep.json("worker list-limits").at("/items/0/limit"));

    assertEquals("Removed the limit of a/b\n", skep.ok("worker delete-limit a/b --tenant eu"));
    assertEquals(List.of(), skep.list("worker list-limits", "jobType"));
  }

  @Test
  void shouldListLimitsAndPausesUntilJobsAreResumed() {
    skep.deploy(modelWithJobType("pay"), "--tenant eu");
    skep.ok(
        "worker set-limit pay --tenant eu --max-active 1 --rate 100 --period 1h --key customer");
    skep.ok("worker set-policy retried --backoff 1s");
    skep.startThree("order --tenant eu");
    eventually(() -> assertEquals(1, skep.activate("eu", "pay", "'timeout':3600000").size()));

    assertEquals("Paused the jobs of type ship\n", skep.ok("job pause --type ship --tenant eu"));
    skep.deploy(process("other"), "--tenant eu");
    skep.ok("job pause --process other --tenant eu");

    eventually(
        () -> {
          // A type is at its limit once a worker has been turned away.
          assertEquals(0, skep.activate("eu", "pay", "'timeout':3600000").size());
          assertEquals(
              List.of(
                  "TYPE TENANT STATE LIMIT ACTIVE IN PERIOD WAITING",
                  "pay eu limited, at its limit 1 at once, 100 in 1h, round-robin by customer 1 1 2",
                  "ship eu paused 0",
                  "The jobs of process other (eu) are paused"),
              rows(skep.ok("worker list-limits")));
        });
    skep.proxy.once(
        "GET /v2/job-types", skep.patched("{'items':[{'active':5,'recent':7,'waiting':9}]}"));
    assertContains("by customer 5 7 9", rows(skep.ok("worker list-limits")).get(1));

    assertEquals(
        "Resumed the jobs of process other\n", skep.ok("job resume --process other --tenant eu"));
    skep.ok("job resume --type ship --tenant eu");
    assertEquals(2, skep.ok("worker list-limits").lines().count());
  }

  @Test
  void shouldSetListAndRemoveARetryPolicy() {
    skep.ok("worker set-limit limited --max-active 1");

    skep.ok(
        "worker set-policy a/b --tenant eu --backoff 10s,PT1M --max-backoff 2d --jitter 0.2 --no-retry-on a,b --no-retry-on c");
    skep.ok("worker set-policy pay --backoff 1s --multiplier 1.5 --max-timeouts 3");

    assertEquals(
        """
        TYPE  TENANT     BACKOFF     MULTIPLIER  MAX    JITTER  MAX TIMEOUTS  NO RETRY ON
        a/b   eu         PT10S,PT1M  1           PT48H  0.2                   a,b
                                                                              c
        pay   <default>  PT1S        1.5                0       3
        """,
        skep.ok("worker list-policies"));

    skep.ok("worker delete-policy a/b --tenant eu");
    assertEquals("pay", skep.single("worker list-policies", "jobType"));
  }

  @Test
  void shouldShowAPauseWithTheWorkersIfItCanBeRead() {
    skep.deploy(modelWithJobType("ship"), "--tenant eu");
    skep.start("order --tenant eu");
    skep.ok("job pause --type ship --tenant eu");

    assertContains("'ship (eu)' is paused", skep.ok("worker list"));
    assertEquals("/v2/workers?minutes=15", skep.proxy.sent("GET /v2/workers").getFirst().target());

    skep.proxy.refuse("GET /v2/job-types", 403, "Permission denied");
    assertContains("ship (eu)", skep.ok("worker list"));
  }

  @Test
  void shouldNotSuggestAnUnrelatedJobType() {
    skep.deploy(modelWithJobType("ship-parcel"));
    skep.start("order");
    skep.activate("eu", "pay-out", "'timeout':1000");

    assertEquals("No worker for 'ship-parcel'", rows(skep.ok("worker show ship-parcel")).getLast());
  }

  @Test
  void shouldReportAMissingWorkerOnlyIfAllWorkersAreKnown() {
    skep.deploy(modelWithJobType("a&amp;b"));
    skep.startThree("order");
    skep.ok("job complete " + skep.list("job list", "jobKey").getFirst());
    skep.activate("eu", "A&B", "'timeout':1000");

    List<String> lines = rows(skep.ok("worker show a&b --last 4m"));

    assertEquals(
        "TYPE BACKLOG OLDEST ACTIVE INCIDENTS DONE/MIN FAILED WORKERS LAST SEEN STATE",
        lines.getFirst());
    assertTrue(lines.get(1).matches("a&b 2 \\d+ (s|min) 0 0 0.3 0 NO WORKER"), lines::toString);
    assertEquals(
        "No worker for 'a&b'; the closest job type with a worker is 'A&B (eu)'", lines.getLast());
    assertEquals(
        List.of("WORKER TYPE MODE OPEN LAST SEEN", "ada A&B (eu) POLL 0 ####-##-## ##:##:## UTC"),
        rows(skep.ok("worker show A&B")).subList(3, 5));

    skep.proxy.on("GET /v2/workers", skep.patched("{'isComplete':false}"));
    assertEquals(
        "The list of workers is incomplete: there are too many, or a broker is unreachable",
        rows(skep.ok("worker show a&b")).getLast());
  }

  @Test
  void shouldNotReportAMissingWorkerForUserTasks() {
    skep.deploy(process("order", "<userTask id='approve'/>"));
    skep.start("order");

    assertEquals(2, skep.ok("worker show io.camunda.zeebe:userTask").lines().count());
  }
}
