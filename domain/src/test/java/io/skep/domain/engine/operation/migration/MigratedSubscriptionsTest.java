package io.skep.domain.engine.operation.migration;

import static io.skep.domain.engine.operation.migration.MigrationFixture.next;
import static io.skep.domain.engine.operation.migration.MigrationFixture.old;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.FakeExpression;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Timers whose expression fails, and messages in a migration to another process id.
class MigratedSubscriptionsTest {
  private static final Assignment NOBODY = new Assignment(null, null, null, null, null, null, null);
  private static final Duration HOUR = Duration.ofHours(1);

  private final MigrationFixture migration = new MigrationFixture();
  private final EngineFixture partition = migration.partition;

  @ParameterizedTest
  @ValueSource(strings = {"job", "user task", "multi-instance"})
  void shouldSetOnlyTheTimerWhoseIncidentIsResolved(String kind) {
    // given a timer that has fired
    migration.begin(reminded(old(), kind), nudged(reminded(next(), kind), "delay"));
    partition.pass(HOUR);
    partition.work("remind");

    // when
    migration.migrate("work", "late");
    migration.resolve();
    partition.setVariables(migration.instance, "{\"delay\":\"PT1H\"}");
    migration.resolve();
    partition.pass(HOUR.multipliedBy(3));

    // then
    assertEquals(List.of(), partition.incidents());
    assertEquals(List.of("nudge"), otherJobs());
  }

  @Test
  void shouldRepairTheExpressionOfATimerByASecondMigration() {
    // given
    migration.begin(reminded(old(), "user task"), nudged(reminded(next(), "user task"), "tpyo"));
    migration.migrate("work", "late");
    partition.setVariables(migration.instance, "{\"delay\":\"PT1H\"}");

    // when
    migration.target = partition.deploy(nudged(reminded(old(), "user task"), "delay")).key();
    migration.migrate("work", "late", "later");
    migration.resolve();
    partition.pass(HOUR.multipliedBy(3));

    // then
    assertEquals(List.of("nudge", "remind"), otherJobs());
  }

  @Test
  void shouldNotAskATaskListenerAgainForTheIncidentOfATimer() {
    // given
    var kind = JobKind.COMPLETING_LISTENER;
    migration.begin(
        old().userTask("work", NOBODY).heardBy(kind, "check"),
        nudged(next().userTask("work", NOBODY).heardBy(kind, "check"), "delay"));
    migration.completeTask("work");

    // when
    migration.migrate("work");
    partition.setVariables(migration.instance, "{\"delay\":\"PT1H\"}");
    migration.resolve();

    // then
    assertEquals(List.of("check"), migration.jobs());
  }

  private static ModelBuilder reminded(ModelBuilder model, String kind) {
    switch (kind) {
      case "job" -> model.task("work");
      case "user task" -> model.userTask("work", NOBODY);
      default -> model.each(Each.times(1)).task("work");
    }
    return model.accompaniedBy("late", Events.after("PT1H")).task("remind");
  }

  private static ModelBuilder nudged(ModelBuilder model, String variable) {
    var timer = Events.after(FakeExpression.variable(variable));
    return model.at("work").accompaniedBy("later", timer).task("nudge");
  }

  private List<String> otherJobs() {
    return migration.jobs().stream().filter(type -> !type.equals("work")).toList();
  }

  @Test
  void shouldCheckAConditionThatHasChanged() {
    // given
    migration.begin(
        old().waitFor("wait", Events.condition("never", _ -> false)),
        next().waitFor("wait", Events.condition("key", _ -> true)).task("after"));

    // when
    migration.migrate("wait");

    // then
    assertEquals(List.of("after"), migration.jobs());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void shouldGiveAMessageToOneInstanceOfTheNewProcess(int keyPartition) {
    // given
    var partitions = new Partitions(2);
    EngineFixture first = partitions.get(1);
    String variables = "{\"key\":\"%s\"}".formatted(partitions.correlationKeyOf(keyPartition));
    partitions.deploy(old().waitFor("wait", Events.message("paid", "key")));
    long target =
        partitions.deploy(next().waitFor("wait", Events.message("paid", "key")).task("after"));
    long migrated = first.create("old", variables);
    first.create("new", variables);

    // when
    first.process(
        new MigrateProcessInstance(migrated, target, List.of(new Mapping("wait", "wait"))));
    partitions.settle();
    partitions.publish("paid", partitions.correlationKeyOf(keyPartition), "{}", Duration.ZERO);
    partitions.settle();

    // then the one that has waited longest has it
    assertEquals(1, first.elements("after").size());
    assertEquals(migrated, first.elements("after").getFirst().processInstanceKey());
  }

  @Test
  void shouldNotTakeAKeptMessageASecondTime() {
    // given
    var note = Events.message("note", "key");
    migration.begin(
        old().task("work").accompaniedBy("edge", note).task("read"),
        next().task("work").accompaniedBy("edge", note).task("read"));
    partition.publish("note", "k", "{}");

    // when
    migration.migrate("work", "edge", "read");
    partition.publish("note", "k", "{}");

    // then
    assertEquals(List.of("read", "read"), otherJobs());
  }

  @Test
  void shouldTakeTheLockOfAMessageStartAlong() {
    // given
    startByMessage();
    migration.target = partition.deploy(started("new", "order")).key();
    partition.deploy(started("old", "order"));

    // when
    migration.migrate("old-work>new-work");
    partition.publish("order", "k", "{}", Duration.ZERO);

    // then the former process starts one, and the new one does not
    assertEquals(1, partition.elements("old-work").size());
    assertEquals(1, partition.elements("new-work").size());

    // and the kept message that has started it starts nothing when it ends
    partition.activate("old-work", 2).forEach(job -> partition.complete(job, "{}"));
    assertEquals(List.of(), migration.jobs());
  }

  @Test
  void shouldStartTheFormerProcessWithAMessageThatHasWaited() {
    // given
    startByMessage();
    partition.publish("order", "k", "{}");
    migration.target = partition.deploy(started("new", "other")).key();

    // when
    migration.migrate("old-work>new-work");

    // then
    assertEquals(1, partition.elements("old-work").size());
  }

  @Test
  void shouldRefuseASecondInstanceWithTheSameStartKey() {
    // given
    startByMessage();
    migration.target = partition.deploy(started("new", "other")).key();
    partition.publish("other", "k", "{}");

    // then
    migration.assertRefused("Only one may run at a time", "old-work>new-work");
  }

  private void startByMessage() {
    partition.deploy(started("old", "order"));
    partition.publish("order", "k", "{}");
    migration.instance = partition.element("old-work").processInstanceKey();
  }

  private static ModelBuilder started(String id, String message) {
    return ModelBuilder.process(id).startOnMessage("start", message).task(id + "-work");
  }
}
