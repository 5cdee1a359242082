package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.rows;
import static io.skep.bootstrap.cli.IncidentCases.job;
import static io.skep.bootstrap.cli.IncidentRepairTest.CHECK;
import static io.skep.bootstrap.cli.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
@Tag("analysis")
class IncidentCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  private final List<String> typed = new ArrayList<>();

  private String type(String command) {
    typed.add(command);
    return skep.ok(command);
  }

  private void start(int count, String process, String variables) {
    IntStream.range(0, count)
        .parallel()
        .forEach(
            i ->
                skep.post(
                    "/v2/process-instances",
                    "{'tenantId':'<default>','processDefinitionId':'%s','variables':{%s}}"
                        .formatted(process, variables.replace("#", "" + i))));
  }

  private JsonNode activate(int count) {
    return skep.post(
            "/v2/jobs/activation",
            "{'type':'t','timeout':600000,'maxJobsToActivate':%d,'tenantIds':['<default>'],'requestTimeout':-1}"
                .formatted(count))
        .get("jobs");
  }

  /// The ID at the start of the row that a text belongs to.
  private static String groupWith(String text, String table) {
    List<String> before =
        table
            .substring(0, table.indexOf(text))
            .lines()
            .filter(line -> !line.startsWith(" "))
            .toList();
    return before.getLast().split(" ", 2)[0];
  }

  @Test
  void shouldRepair500IncidentsWithThreeCausesInAtMostSixCommands() {
    // given
    skep.deploy(CHECK);
    skep.deploy(
        process(
            "pay",
            job("<zeebe:ioMapping><zeebe:input source='=bank' target='to'/></zeebe:ioMapping>")));
    start(100, "pay", "'bank':'closed'");
    for (JsonNode job : activate(100)) {
      String key = job.get("jobKey").asText();
      skep.post(
          "/v2/jobs/" + key + "/failure",
          "{'retries':0,'errorMessage':'Payment " + key + " was refused'}");
    }
    start(250, "check", "");
    start(150, "check", "'amount':'#'");
    assertEquals(500, skep.json("incident list").at("/page/totalItems").asInt());

    // when
    String groups = type("incident groups");
    String asText =
        "incident set --feel 'amount=number(amount)' --group "
            + groupWith("with '#'", groups.replace("'null' with '#'", ""));
    String preview = type(asText + " --dry-run");
    type(asText + " --and-retry --yes");
    type(
        "incident set -s amount=0 --and-retry --yes --group "
            + groupWith("No variable found", groups));
    type("incident set -s bank=open --and-retry --yes --error refused");
    String after = type("incident groups");

    // then
    assertTrue(typed.size() <= 6, typed::toString);
    assertEquals(
        3,
        groups.lines().filter(line -> line.matches("\\p{XDigit}{8} +(250|150|100) .*")).count(),
        groups);
    assertContains("Check expense  Large amount?", groups);
    assertTrue(rows(preview).get(1).matches("#+ check \"(\\d+)\" \\1"), preview);
    assertContains("Selected: 150. Nothing was changed.", preview);
    assertFalse(after.contains("GROUP"), after);
    List<JsonNode> jobs = activate(1_000).valueStream().toList();
    assertEquals(400, jobs.stream().filter(job -> job.at("/variables/amount").isNumber()).count());
    assertEquals(
        100, jobs.stream().filter(job -> job.at("/variables/to").asText().equals("open")).count());
  }

  @Test
  void shouldListAndRetryByTheSameFilters() {
    // given
    skep.deploy(CHECK);
    String missing = skep.start("check");
    String text = skep.start("check -s amount=sixty");
    skep.ok("instance set " + missing + " -s amount=1");
    String group = skep.single("incident groups --error NO_VARIABLE", "groupId");

    // then
    assertEquals(missing, skep.single("incident list --group " + group, "processInstanceKey"));
    assertEquals(
        text,
        skep.single(
            "incident list --process check --element g --error sixty", "processInstanceKey"));
    assertContains("Selected: 1.", skep.ok("incident retry --dry-run --instance " + text));
    assertContains("Retry 2 incidents? Add --yes", skep.run("incident retry --element g").err());
    assertContains(
        "only with each other",
        skep.run("incident retry --yes --error sixty --where amount=1").err());

    // when
    skep.ok("incident retry --yes --current-inputs --group " + group);

    // then
    assertEquals(text, skep.single("incident list", "processInstanceKey"));
    assertContains(
        "No open incident is in the group", skep.fails("incident retry --yes --group " + group));
    assertContains(
        "new incidents were raised in 1 instance",
        skep.fails("incident retry --yes --error sixty"));
  }

  @Test
  void shouldChangeNothingUnlessTheRequestIsValidAndConfirmed() {
    // given
    skep.deploy(CHECK);
    String instance = skep.start("check -s amount=sixty");

    // then
    assertContains("Add a filter", skep.run("incident set -s amount=1 --yes").err());
    assertContains(
        "Give one variable", skep.run("incident set --all -s amount=1 -s b=2 --yes").err());
    assertContains("1 incident? Add --yes", skep.run("incident set --all -s amount=1").err());
    assertContains(
        "but it selects 1", skep.fails("incident set --all -s amount=1 --yes --expect 2"));
    assertContains(
        "bytes in the value",
        skep.fails("incident set --all --yes -s amount=" + "x".repeat(70_000)));
    for (String mode : List.of("--yes", "--dry-run")) {
      assertContains(
          "a FEEL expression", skep.fails("incident set --all --feel 'amount=1 +' " + mode));
      assertContains(
          "null with a warning",
          skep.run("incident set --all --feel 'amount=number(amount)' " + mode).out());
    }
    assertEquals(List.of("amount=\"sixty\""), skep.variables(instance));

    // when
    skep.ok("incident set --all -s amount=null --yes");

    // then
    assertEquals(List.of("amount=null"), skep.variables(instance));
    assertEquals(1, skep.list("incident groups", "groupId").size());
  }
}
