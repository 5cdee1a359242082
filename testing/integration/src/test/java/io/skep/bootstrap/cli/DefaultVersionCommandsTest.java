package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.CliFixture.parse;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.Shell.Result;
import io.skep.cli.StubServer.Request;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// `skep process promote` and `skep process rollback`.
@Tag("slow")
@Tag("cli")
class DefaultVersionCommandsTest {
  private static final String THIRD = process("order", task("pay"), task("bill"));

  @RegisterExtension final CliFixture skep = new CliFixture();

  /// Version 1 is the default, and has one instance. Version 2 is staged, and has a new task.
  @BeforeEach
  void stageSecondVersion() {
    skep.deploy(Models.ORDER);
    skep.start("order");
    skep.deploy(process("order", task("pay"), task("check"), task("ship")), "--staged");
  }

  private int defaultVersion() {
    return skep.json("process show-rollout order").at("/defaultVersion/version").asInt();
  }

  private List<String> versionsOfInstances() {
    return skep.list("instance list --process order", "processDefinitionVersion");
  }

  @Test
  void shouldNameTheCommandThatMigratesAfterAPromotion() {
    String out = skep.ok("process promote order");

    assertEquals(
        """
        Promoted: version 2 is the default of order
        Version 1 has 1 running instance
        To migrate them (add --dry-run for a preview):
          skep instance migrate --process order --version 1 --to-version 2
        """,
        out);
    assertEquals(List.of("1"), versionsOfInstances());
    skep.ok(out.lines().toList().getLast().replace("skep ", "") + " --yes");
    assertEquals(List.of("2"), versionsOfInstances());
  }

  @Test
  void shouldMigrateAllEarlierVersionsAfterOneConfirmation() {
    skep.startThree("order --process-version 2");
    skep.deploy(THIRD, "--staged");
    skep.shell.reply = "y";

    String out = skep.ok("process promote order --and-migrate");

    assertEquals(List.of("Migrate 4 instances to order, version 3? [y/N] "), skep.shell.questions);
    assertContains(
        "Version 2 has 3 running instances. Dry run of the migration to version 3:\n"
            + "Of 3 instances, 3 would be changed",
        out);
    assertFalse(out.contains("Nothing was changed"), out);
    assertEquals(List.of("3", "3", "3", "3"), versionsOfInstances());
    assertEquals(
        List.of(3, 1),
        skep.proxy.sent("POST /v2/process-instances/migration").stream()
            .map(request -> parse(request.body()).get("expectedCount").asInt())
            .toList());
  }

  @Test
  void shouldMigrateBackAndNameTheCommandThatRetriesIncidents() {
    skep.ok("process set-rollout order --percent 100");
    skep.ok("job fail " + skep.jobOf(skep.start("order")));

    String out = skep.ok("process rollback order --and-migrate --yes");

    assertContains("Rolled back: version 1 is the default of order\n", out);
    assertContains("Version 2 has 1 running instance, 1 with incidents", out);
    assertContains("Migrated instances keep their incidents", out);
    assertEquals(List.of("1", "1"), versionsOfInstances());
    assertEquals(1, skep.list("incident list", "incidentKey").size());
    skep.ok(out.lines().toList().getLast().replace("skep ", "") + " --yes");
    assertEquals(List.of(), skep.list("incident list", "incidentKey"));
  }

  @Test
  void shouldRollBackToAnEarlierVersionAndLeaveOlderInstancesAlone() {
    skep.ok("process promote order");
    skep.deploy(THIRD);
    skep.start("order");
    assertContains("Name the version", skep.fails("process rollback order"));

    JsonNode result = skep.json("process rollback order --to-version 2 --and-migrate -y");

    assertEquals(2, result.at("/defaultVersion/version").asInt());
    assertEquals(1, result.get("otherVersions").size());
    assertEquals(1, result.at("/otherVersions/0/dryRun/acceptedCount").asInt());
    assertEquals("COMPLETED", result.at("/otherVersions/0/operation/state").asText());
    assertEquals(List.of("1", "2"), versionsOfInstances());
    assertContains("Rolled back: 3\n", skep.ok("process show-rollout order"));
  }

  @Test
  void shouldFailIfSomeInstancesAreNotMigrated() {
    skep.ok("process set-rollout order --percent 100");
    skep.start("order");
    String atNewTask = skep.start("order");
    skep.ok("job complete " + skep.jobOf(atNewTask));

    Result result = skep.run("process rollback order --and-migrate --yes --json");

    assertEquals(1, result.code(), result::toString);
    assertContains("Version 1 is the default of order, but not all running", result.err());
    assertContains("--process order --version 2 --to-version 1", result.err());
    JsonNode json = parse(result.out());
    assertTrue(json.get("rollout").isNull());
    assertEquals(
        atNewTask, json.at("/otherVersions/0/operation/failedItems/0/processInstanceKey").asText());
    assertEquals(List.of("1", "1", "2"), versionsOfInstances());
    // Only the rejected instance is left, so there is nothing to start.
    String error = skep.fails("process rollback order --to-version 1 --and-migrate --yes");
    assertContains("1 of 1 instances would be rejected", error);
    assertContains("--map SOURCE=TARGET", error);
    assertContains(
        "--version 2 --to-version 1 --map check= --recreate-jobs",
        skep.fails(
            "process rollback order --to-version 1 --and-migrate -y --map check= --recreate-jobs"));
    assertEquals(1, skep.proxy.sent("POST /v2/process-instances/migration").size());
  }

  @Test
  void shouldApplyAMappingToTheVersionsThatHaveItsElement() {
    String atNewTask = skep.start("order --process-version 2");
    skep.ok("job complete " + skep.jobOf(atNewTask));
    skep.deploy(THIRD, "--staged");
    String promote = "process promote order --version 3";
    assertContains("Add --and-migrate", skep.run(promote + " --map check=bill").err());
    assertContains("SOURCE=TARGET", skep.run(promote + " --and-migrate -y --map check").err());
    assertEquals(1, defaultVersion());
    assertContains(
        "--map chek=bill applies to no version",
        skep.fails(promote + " --and-migrate --dry-run --map chek=bill"));

    skep.ok(promote + " --and-migrate --yes --map check=bill --recreate-jobs");

    assertEquals(List.of("3", "3"), versionsOfInstances());
    assertEquals(List.of("bill"), skep.activeElements(atNewTask));
  }

  @Test
  void shouldKeepTheNewDefaultIfTheMigrationIsDeclined() {
    skep.shell.reply = "n";

    String error = skep.fails("process promote order --and-migrate");

    assertContains("Version 2 is the default of order, but", error);
    assertContains("The migration was not confirmed", error);
    assertFalse(error.contains("Nothing was changed"), error);
    assertEquals(2, defaultVersion());
    assertEquals(List.of("1"), versionsOfInstances());
  }

  @Test
  void shouldChangeNothingInADryRun() {
    String atNewTask = skep.start("order --process-version 2");
    skep.ok("job complete " + skep.jobOf(atNewTask));
    String dryRun = " --and-migrate --dry-run";
    skep.ok("process set-rollout order --percent 5");

    String forward = skep.ok("process promote order" + dryRun);
    String back = skep.fails("process rollback order" + dryRun);

    assertContains("Of 1 instances, 1 would be changed", forward);
    assertTrue(forward.endsWith("Nothing was changed.\n"), forward);
    assertContains("1 of 1 instances would be rejected", back);
    assertContains("is newer", skep.fails("process rollback order --to-version 2" + dryRun));
    assertContains("no version 7", skep.fails("process promote order --version 7" + dryRun));
    skep.ok("process show-rollout order --check");
    assertEquals(List.of("1", "2"), versionsOfInstances());
  }

  @Test
  void shouldChooseTheSameVersionInADryRunAsInAPromotion() {
    String dryRun = "process promote order --and-migrate --dry-run";
    skep.deploy(THIRD, "--staged");
    assertContains("migration to version 3", skep.ok(dryRun));

    skep.ok("process promote order");
    assertContains("Add --version N", skep.fails(dryRun));

    skep.ok("process rollback order --to-version 1");
    assertContains("Add --version N", skep.fails(dryRun));

    skep.ok("process set-rollout order --version 2 --percent 5");
    assertContains("migration to version 2", skep.ok(dryRun));
  }

  @Test
  void shouldFailADryRunOfAPromotionThatTheGuardPrevents() {
    String dryRun = "process promote order --and-migrate --dry-run";
    skep.ok("process set-rollout order --percent 100");
    skep.ok("job fail " + skep.jobOf(skep.start("order")));
    eventually(() -> skep.fails("process set-rollout order --guard 0 --min-instances 1"));

    assertContains("The guard has stopped", skep.fails(dryRun + " --version 2"));
    assertContains("The guard has stopped", skep.fails(dryRun));
    skep.deploy(THIRD, "--staged");
    assertContains("migration to version 3", skep.ok(dryRun));
  }

  @Test
  void shouldChangeNothingIfAnotherVersionHasBecomeTheDefault() {
    skep.proxy.once("GET /v2/rollouts/order", skep.followedBy(() -> skep.deploy(THIRD)));

    String error = skep.fails("process rollback order --to-version 1");

    assertContains("Version 1 is no longer the default", error);
    assertContains(
        "Version 2 is no longer the default",
        skep.fails("process rollback order --to-version 1 --expect-default 2"));
    assertEquals(3, defaultVersion());
  }

  @Test
  void shouldRepeatTheSameRequestWithAnIdempotencyKey() {
    for (int i = 0; i < 2; i++) skep.ok("process promote order --version 2 --idempotency-key k");

    assertEquals(
        List.of("{\"version\":2}", "{\"version\":2}"),
        skep.proxy.sent("POST */promotion").stream().map(Request::body).toList());
  }

  @Test
  void shouldFailOnlyAMigrationIfTheInstancesCannotBeCounted() {
    skep.proxy.refuse("POST */process-instances-by-version", 501, "The history is disabled");

    Result counted = skep.run("process promote order");
    String migrated = skep.fails("process rollback order --to-version 1 --and-migrate --yes");

    assertEquals(0, counted.code(), counted::toString);
    assertContains("cannot count the running instances", counted.err());
    assertContains("Version 1 is the default of order, but", migrated);
  }
}
