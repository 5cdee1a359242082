package io.skep.domain.engine.operation.migration;

import static io.skep.domain.engine.operation.migration.MigrationFixture.next;
import static io.skep.domain.engine.operation.migration.MigrationFixture.old;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.ChangeTried;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.dryrun.OutdatedJob;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.StaticText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Open jobs for which the target of a migration defines another type.
class MigratedJobsTest {
  private static final Assignment NOBODY = new Assignment(null, null, null, null, null, null, null);

  private final MigrationFixture migration = new MigrationFixture();
  private final EngineFixture partition = migration.partition;

  private static MigrateProcessInstance recreating(MigrationFixture run, String... types) {
    return new MigrateProcessInstance(
        run.instance, run.target, run.command("task").mappings(), List.of(types));
  }

  private static void recreate(MigrationFixture run, String... types) {
    Answer answer = run.partition.process(recreating(run, types)).answer();
    assertInstanceOf(Answer.Done.class, answer, answer::toString);
    run.partition.restart();
  }

  /// Each as `type>targetType`.
  private static List<String> outdated(MigrationFixture run, String... types) {
    var tried = (ChangeTried) run.partition.process(new DryRun(recreating(run, types))).answer();
    var counts = new LinkedHashMap<OutdatedJob, Long>();
    OutdatedJob.count(tried.effects(), counts);
    return counts.keySet().stream().map(job -> job.type() + ">" + job.targetType()).toList();
  }

  private long job() {
    return partition.element("task").part(PartKind.JOB);
  }

  private void assertRefused(String reason) {
    long before = partition.digest();
    var refusal =
        assertInstanceOf(
            Rejection.class, partition.process(recreating(migration, "typo")).answer());
    assertTrue(refusal.message().contains(reason), refusal::message);
    assertEquals(before, partition.digest());
  }

  @Test
  void shouldReportAnOutdatedJobAndRecreateItOnRequest() {
    // given
    migration.begin(
        old().task("task").type(StaticText.string("typo")),
        next().task("task").type(StaticText.string("pay")));
    assertEquals(List.of("typo>pay"), outdated(migration));
    assertEquals(List.of("typo>pay"), outdated(migration, "other"));
    assertEquals(List.of(), outdated(migration, "typo"));

    // when
    recreate(migration, "typo");

    // then
    assertEquals(List.of("pay"), migration.jobs());
    partition.work("pay");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRecreateAJobThatAnEarlierMigrationKept() {
    migration.begin(
        old().task("task").type(StaticText.string("typo")),
        next().task("task").type(StaticText.string("pay")));
    migration.migrate("task");
    assertEquals(List.of("typo>pay"), outdated(migration));

    recreate(migration, "typo");

    assertEquals(List.of("pay"), migration.jobs());
  }

  @Test
  void shouldKeepAJobWhoseTypeTheTargetHasToo() {
    migration.begin(
        old().task("task").type(StaticText.string("pay")),
        next().task("task").type(StaticText.string("pay")));
    long before = job();
    assertEquals(List.of(), outdated(migration));

    recreate(migration, "pay");

    assertEquals(before, job());
  }

  @Test
  void shouldEndTheIncidentOfARecreatedJob() {
    migration.begin(
        old().task("task").type(StaticText.string("typo")),
        next().task("task").type(StaticText.string("pay")));
    partition.fail(partition.activate("typo"), 0, 0);
    assertEquals(1, partition.element("task").parts(PartKind.INCIDENT).length);

    recreate(migration, "typo");

    partition.work("pay");
    partition.assertNothingLeft();
  }

  @Test
  void shouldOfferTheNewJobOfASuspendedInstanceAfterItsResumption() {
    migration.begin(
        old().task("task").type(StaticText.string("typo")),
        next().task("task").type(StaticText.string("pay")));
    partition.process(new SuspendProcessInstance(migration.instance));

    recreate(migration, "typo");

    assertFalse(partition.state().jobs().hasActivatable("pay"));
    partition.process(new ResumeProcessInstance(migration.instance));
    partition.work("pay");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRefuseWhileAWorkerHoldsTheJob() {
    migration.begin(
        old().task("task").type(StaticText.string("typo")),
        next().task("task").type(StaticText.string("pay")));
    partition.activate("typo");

    assertRefused("a worker holds it");
  }

  @ParameterizedTest
  @CsvSource({"key, typo>k", "missing, typo>=missing"})
  void shouldEvaluateTheTypeOfTheTarget(String variable, String reported) {
    migration.begin(
        old().task("task").type(StaticText.string("typo")),
        next().task("task").type(FakeExpression.variable(variable)));
    assertEquals(List.of(reported), outdated(migration));

    if (variable.equals("missing")) {
      assertRefused("cannot be recreated: Expected result of the expression");
    } else {
      recreate(migration, "typo");
      assertEquals(List.of("k"), migration.jobs());
    }
  }

  /// Of the listeners `a b c`, the job of `b` is open when the instance is migrated.
  @ParameterizedTest
  @CsvSource({
    "a b c, '', b c",
    "a renamed c, b>renamed, renamed c",
    "a c, b>, c",
    "c, b>, c",
    "a, b>, ''",
    "'', b>, ''"
  })
  void shouldRecreateOrSkipAListener(String inTarget, String reported, String asked) {
    for (JobKind kind :
        List.of(JobKind.START_LISTENER, JobKind.END_LISTENER, JobKind.COMPLETING_LISTENER)) {
      // given
      var run = new MigrationFixture();
      run.begin(heard(old(), kind, "a b c"), heard(next(), kind, inTarget));
      if (kind != JobKind.START_LISTENER) run.completeTask("task");
      run.partition.work("a");
      assertEquals(reported, String.join("", outdated(run)), kind::toString);

      // when
      recreate(run, "b");

      // then
      var found = new ArrayList<String>();
      while (!run.jobs().isEmpty()) {
        found.addAll(run.jobs());
        run.partition.work(run.jobs().getFirst());
      }
      assertEquals(asked, String.join(" ", found), kind::toString);
      if (kind == JobKind.START_LISTENER) run.completeTask("task");
      run.partition.assertNothingLeft();
    }
  }

  private static ModelBuilder heard(ModelBuilder model, JobKind kind, String types) {
    model.userTask("task", NOBODY);
    for (String type : types.split(" ", -1)) if (!type.isEmpty()) model.heardBy(kind, type);
    return model;
  }
}
