package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.CliFixture.parse;
import static io.skep.bootstrap.cli.CliFixture.rows;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.Shell.Result;
import io.skep.cli.StubServer.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `skep deploy --staged`, and the commands that set, show and list rollouts.
@Tag("slow")
@Tag("cli")
class RolloutCommandsTest {
  private static final String TAGGED =
      process(
          "order",
          "<extensionElements><zeebe:versionTag value='beta'/></extensionElements>",
          task("pay"));

  @RegisterExtension final CliFixture skep = new CliFixture();

  @TempDir Path folder;

  private String staging(String model) throws IOException {
    return "deploy --staged '" + Files.writeString(folder.resolve("model.bpmn"), model) + "'";
  }

  private void stageSecondVersion() {
    skep.deploy(Models.ORDER);
    skep.deploy(TAGGED, "--staged");
  }

  private int startedVersion(String options) {
    return skep.json("start order " + options).get("processDefinitionVersion").asInt();
  }

  @Test
  void shouldSayWhatWasStagedAndNameTheNextCommand() throws IOException {
    skep.deploy(Models.ORDER);

    String same = skep.ok(staging(Models.ORDER));
    String changed = skep.ok(staging(TAGGED));
    String repeated = skep.ok(staging(TAGGED));

    assertContains("\nNothing was staged: the files are the same as the default versions\n", same);
    assertEquals(
        List.of(
            "DEPLOYED VERSION KEY",
            "order 2 ################ staged",
            "Staged version 2 of order, which gets no instances yet",
            "Next:",
            " skep release roll-out ################ --percent 5"),
        rows(changed));
    assertContains("Nothing new was staged: version 2 of order has the same files", repeated);
    assertEquals(changed.lines().toList().getLast(), repeated.lines().toList().getLast());
    assertEquals(1, startedVersion(""));
    skep.ok(changed.lines().toList().getLast().replace("skep ", ""));
    assertContains("  skep release show ", skep.ok(staging(TAGGED)));
    assertTrue(skep.json(staging(TAGGED)).get("isStaged").asBoolean());
  }

  @Test
  void shouldNameTheCommandsForProcessesIfTheReleaseCannotBeRead() throws IOException {
    stageSecondVersion();
    String key = skep.single("release list", "deploymentKey");
    skep.proxy.on("GET /v2/releases/" + key, _ -> Response.problem(403, "Permission denied"));

    assertContains(
        "Next:\n  skep process set-rollout order --version 2 --percent 5\n",
        skep.ok(staging(TAGGED)));
    skep.ok("process set-rollout order --version 2 --percent 5");
    assertContains("  skep process show-rollout order\n", skep.ok(staging(TAGGED)));
  }

  @Test
  void shouldAdviseAPromotionForAProcessWithoutADefaultVersion() throws IOException {
    String out = skep.ok(staging(Models.ORDER) + " --tenant eu");

    assertContains("  skep release promote " + skep.single("release list", "deploymentKey"), out);
    assertEquals(
        List.of(
            "PROCESS DEFAULT ROLLOUT INSTANCES WITH INCIDENTS STAGED TENANT", "order none 1 eu"),
        rows(skep.ok("process list-rollouts --tenant eu")));
    assertEquals(List.of(), skep.list("process list-rollouts --tenant <default>", "tenantId"));
    skep.ok("process promote order --version 1 --tenant eu");
    assertEquals(1, startedVersion("--tenant eu"));
  }

  private Result deployPlain(String model, String options) throws IOException {
    Result result = skep.run(staging(model).replace(" --staged", options));
    assertEquals(0, result.code(), result::toString);
    return result;
  }

  @Test
  void shouldWarnOnlyIfAPlainDeploymentEndsARollout() throws IOException {
    stageSecondVersion();
    skep.ok("process set-rollout order --percent 5");
    String third = process("order", task("bill"));

    assertEquals("", deployPlain(Models.ORDER, "").err());
    assertEquals("", deployPlain(process("refund", task("pay")), "").err());
    assertEquals("", deployPlain(third, " --tenant eu").err());
    assertEquals("", skep.run(staging(third)).err());
    skep.ok("process show-rollout order --check");
    Result ending = deployPlain(third, " --json");

    assertEquals(1, ending.err().lines().count(), ending::err);
    assertContains("has ended the rollout of version 2 of process 'order'", ending.err());
    assertEquals(4, startedVersion(""));
    skep.ok("release rollback " + parse(ending.out()).get("deploymentKey").asText());
    assertEquals(1, startedVersion(""));
  }

  @Test
  void shouldStartTheVersionWithATag() {
    stageSecondVersion();

    assertEquals(2, startedVersion("--version-tag beta"));
    assertContains("version tag 'gamma'", skep.fails("start order --version-tag gamma"));
  }

  @Test
  void shouldChangeOnlyTheNamedPartsOfARollout() {
    stageSecondVersion();

    skep.ok("process set-rollout order --condition amount>10 --guard 2.5 --min-instances 50");

    assertEquals(2, startedVersion("-s amount=11"));
    assertEquals(1, startedVersion("-s amount=10"));
    eventually(
        () ->
            assertEquals(
                """
                Process:     order
                Default:     version 1
                Rollout:     version 2 (beta) gets 50 % of the new instances that meet the condition
                Condition:   =amount>10
                Guard:       rolls back if 2.5 % more instances fail or stall than in the default version, after 50 instances
                Since:       ####-##-## ##:##:## UTC
                Instances:   1, of which 0 had an incident
                """,
                masked(skep.ok("process set-rollout order --percent 50%"))));
    assertEquals(
        "order 1 version 2 at 50 %, condition, guard 1 0",
        rows(skep.ok("process list-rollouts")).getLast());
    JsonNode plain =
        skep.json("process set-rollout order --percent 100 --no-condition --no-guard")
            .get("rollout");
    assertTrue(plain.get("condition").isNull() && plain.get("guard").isNull(), plain::toString);
    assertEquals(2, startedVersion("-s amount=10"));
  }

  @Test
  void shouldShowBothVersionsWithTheVerdictsOfTheServer() {
    stageSecondVersion();
    skep.ok("process set-rollout order --percent 100");
    skep.start("order --process-version 1");
    skep.ok("job fail " + skep.jobOf(skep.start("order")));
    skep.ok("job complete " + skep.jobOf(skep.start("order")));

    String out = skep.ok("process show-rollout order --check");

    JsonNode comparison = skep.json("process show-rollout order").get("comparison");
    List<String> expected =
        List.of(
            "MEASURE VERSION 1 VERSION 2 VERDICT",
            "Instances 1 2",
            "Running 1 (100 %) 1 (50 %)",
            "Completed 0 1 (50 %)",
            " JOB_NO_RETRIES 0 1 (50 %)",
            " 95th percentile - ",
            comparison.at("/measures/0/label").asText() + " 0 1 (50 %) Too few instances to tell",
            comparison.get("summary").asText());
    for (String row : expected) assertContains("\n" + row, String.join("\n", rows(out)));
    assertEquals("TOO_FEW", comparison.get("verdict").asText());
    String later = "process show-rollout order --baseline 2 --candidate 1 --since now";
    JsonNode swapped = skep.json(later).get("comparison");
    assertEquals(2, swapped.at("/baseline/version").asInt());
    assertEquals(0, swapped.at("/baseline/instances").asInt(-1));
  }

  @Test
  void shouldShowTheStatusIfThereIsNothingToCompare() {
    skep.deploy(Models.ORDER);

    Result result = skep.run("process show-rollout order");

    assertEquals(0, result.code(), result::toString);
    assertEquals("Process:     order\nDefault:     version 1\nRollout:     none\n", result.out());
    assertContains("Warning: cannot compare versions", result.err());
    assertTrue(skep.json("process show-rollout order").get("comparison").isNull());
    assertContains("No rollout of order", skep.fails("process show-rollout order --check"));
    skep.fails("process show-rollout order --since 1h");
    assertContains("Did you mean 'order'?", skep.fails("process show-rollout ordr"));
    assertContains("No rollouts", skep.ok("process list-rollouts"));
  }

  @Test
  void shouldFailOnceTheGuardHasStoppedARollout() {
    stageSecondVersion();
    skep.ok("process set-rollout order --percent 100");
    skep.ok("job fail " + skep.jobOf(skep.start("order")));
    eventually(
        () ->
            assertContains("1, of which 1 had an incident", skep.ok("process show-rollout order")));
    String stopped = "The guard has stopped the rollout of version 2 of order";

    assertContains(stopped, skep.fails("process set-rollout order --guard 0 --min-instances 1"));

    Result check = skep.run("process show-rollout order --check --json");
    assertEquals(1, check.code());
    assertContains(stopped, check.err());
    String out = skep.ok("process show-rollout order");
    assertContains("version 2 (beta) no longer gets 100 %", out);
    assertContains(parse(check.out()).at("/rollout/guardStop/message").textValue(), out);
    assertContains("  skep process rollback order\n", out);
    assertContains("version 2, stopped by guard", skep.ok("process list-rollouts"));
    assertContains("Confirm the rollback", skep.fails("process set-rollout order --percent 100"));
    assertContains("Confirm the rollback", skep.fails("process promote order"));
    skep.ok("process rollback order");
    assertContains("Rollout:     none\nRolled back: 2\n", skep.ok("process show-rollout order"));
  }
}
