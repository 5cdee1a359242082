package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.cli.Shell.Result;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A candidate whose job type has no worker, from the verdict to the migration back.
@Tag("slow")
@Tag("cli")
class StuckJobCommandsTest {
  private static final String ROLLBACK = "process rollback order --and-migrate";

  @RegisterExtension final CliFixture skep = new CliFixture();

  /// Tests share a broker, which remembers the workers of earlier tests.
  private final String typo = "typo-" + UUID.randomUUID();

  @BeforeEach
  void rollOutAWrongJobType() {
    skep.deploy(process("order", task("pay")));
    String wrong = element("serviceTask", "pay", "<zeebe:taskDefinition type='" + typo + "'/>");
    skep.deploy(process("order", wrong), "--staged");
    skep.ok("process set-rollout order --percent 100");
  }

  /// Completes the jobs of version 1, and expects that no instance is left.
  private void assertAllEnd(int count) {
    for (int i = 0; i < count; i++) completeOneJob();
    assertEquals(List.of(), skep.list("instance list --state active", "processInstanceKey"));
  }

  private void completeOneJob() {
    eventually(
        () -> {
          var jobs = skep.activate("pay", "'timeout':60000");
          assertEquals(1, jobs.size());
          skep.post("/v2/jobs/%s/completion".formatted(jobs.get(0).get("jobKey").asText()), "{}");
        });
  }

  @Test
  void shouldFailTheCheckOfACandidateThatStalls() {
    for (int i = 0; i < 20; i++) {
      skep.start("order");
      skep.start("order --process-version 1");
      completeOneJob();
    }

    eventually(
        () ->
            assertContains(
                "Version 2 is worse than version 1: duration.",
                skep.fails("process show-rollout order --check")));
    assertContains("Version 2 has completed no instance.", skep.ok("process show-rollout order"));
  }

  @Test
  void shouldNameTheJobsInADryRunAndRecreateThemOnRequest() {
    skep.startThree("order");

    Result dryRun = skep.run(ROLLBACK + " --dry-run");
    skep.ok(ROLLBACK + " --dry-run --recreate-jobs");
    skep.ok(ROLLBACK + " --yes --recreate-jobs");

    assertEquals(1, dryRun.code());
    assertContains(
        "3 jobs would keep the type '%s', which has no worker. The target has the type 'pay'.\n"
                .formatted(typo)
            + "To recreate those without a worker, add --recreate-jobs.",
        dryRun.out());
    assertAllEnd(3);
  }

  @Test
  void shouldOfferToRecreateTheJobsAtThePrompt() {
    skep.startThree("order");
    skep.shell.reply = "y";

    skep.ok(ROLLBACK);

    assertEquals(
        List.of(
            "Recreate 3 jobs of the type '%s', which has no worker? [y/N] ".formatted(typo),
            "Migrate 3 instances to order, version 1? [y/N] "),
        skep.shell.questions);
    assertAllEnd(3);
  }

  @Test
  void shouldFailWhileMigratedInstancesAreStuckAndNameTheCommandThatHelps() {
    skep.startThree("order");

    String error = skep.fails(ROLLBACK + " --yes");

    assertContains("The migrated instances wait for 3 jobs", error);
    assertFalse(error.contains("not all running instances were migrated"), error);
    skep.ok(error.lines().toList().getLast().replace("skep ", "").strip() + " --yes");
    assertAllEnd(3);
  }

  @Test
  void shouldNotReportSuccessWhenARetryFindsTheInstancesStillStuck() {
    skep.startThree("order");
    skep.fails(ROLLBACK + " --yes");
    String retry = "process rollback order --to-version 1 --and-migrate --yes";

    assertContains("The migrated instances wait for 3 jobs", skep.fails(retry));
    skep.ok(retry + " --recreate-jobs");

    assertAllEnd(3);
  }

  @Test
  void shouldKeepJobsThatHaveAWorker() {
    skep.activate(typo, "'timeout':60000");
    String instance = skep.start("order");

    String out = skep.ok(ROLLBACK + " --yes --recreate-jobs");

    assertContains("1 job would keep the type '%s', which has a worker".formatted(typo), out);
    assertEquals(List.of(typo), skep.list("job list --instance " + instance, "type"));
  }

  @Test
  void shouldWarnOfStuckJobsInEveryMigration() {
    String one =
        "instance migrate %s --to-version 1".formatted(skep.startThree("order").getFirst());
    String many = "instance migrate --process order --version 2 --to-version 1 --yes";

    assertContains("1 job would keep the type", skep.ok(one + " --dry-run"));
    assertContains("Warning: the migration keeps 1 job", skep.run(one).err());
    assertContains("Warning: the migration keeps 2 jobs", skep.run(many).err());
    assertEquals("", skep.run(one + " --recreate-jobs").err());
    skep.ok(many.replace("--version 2", "--version 1") + " --recreate-jobs");

    assertAllEnd(3);
  }
}
