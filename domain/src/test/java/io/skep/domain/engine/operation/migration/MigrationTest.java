package io.skep.domain.engine.operation.migration;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import java.util.List;
import org.junit.jupiter.api.Test;

class MigrationTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldContinueWithTheTargetDefinition() {
    // given
    partition.deploy(ModelBuilder.process("old").start("start").task("work").end("end"));
    long target =
        partition
            .deploy(
                ModelBuilder.process("new").start("start").pass("more").task("work2").task("next"))
            .key();
    long instance = partition.create("old");
    ActivatedJob job = partition.activate("work");

    // when
    migrate(instance, target, new Mapping("work", "work2"));
    partition.complete(job, "{}");

    // then
    assertEquals("new", partition.activate("next").bpmnProcessId());
    partition.cancel(instance);
    partition.assertNothingLeft();
  }

  @Test
  void shouldKeepWhatIsMappedAndExchangeTheRestOfWhatIsWaitedFor() {
    // given
    partition.deploy(
        ModelBuilder.process("old")
            .start("start")
            .task("work")
            .interruptedBy("kept", Events.signal("kept"))
            .at("work")
            .interruptedBy("gone", Events.signal("gone")));
    long target =
        partition
            .deploy(
                ModelBuilder.process("new")
                    .start("start")
                    .task("work")
                    .interruptedBy("added", Events.signal("added"))
                    .at("work")
                    .interruptedBy("renamed", Events.signal("other"))
                    .task("after"))
            .key();
    long instance = partition.create("old");

    // when
    migrate(instance, target, new Mapping("work", "work"), new Mapping("kept", "renamed"));

    // then
    partition.broadcast("gone", "{}");
    assertEquals(1, partition.elements("work").size());
    partition.broadcast("kept", "{}");
    partition.work("after");
    partition.assertNothingLeft();
  }

  @Test
  void shouldUndoByTheOtherDefinitionWhatWasCompletedBefore() {
    // given
    partition.deploy(
        ModelBuilder.process("old")
            .start("start")
            .task("book")
            .undoneBy("booked", "cancel")
            .at("book")
            .task("wait"));
    long target =
        partition
            .deploy(
                ModelBuilder.process("new")
                    .start("start")
                    .pass("more")
                    .task("book")
                    .undoneBy("booked", "cancel-it")
                    .at("book")
                    .task("wait")
                    .undo("undo"))
            .key();
    long without = partition.deploy(ModelBuilder.process("bare").start("start").task("wait")).key();
    long instance = partition.create("old");
    partition.work("book");

    // when
    partition.follow(3);
    assertRejected(Reason.INVALID_STATE, answer(instance, without, new Mapping("wait", "wait")));
    migrate(instance, target, new Mapping("wait", "wait"));
    partition.work("wait");

    // then
    partition.work("cancel-it");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRefusePlansThatDoNotFit() {
    // given
    partition.deploy(ModelBuilder.process("old").start("start").task("work"));
    long target =
        partition
            .deploy(
                ModelBuilder.process("new")
                    .start("start")
                    .pass("other")
                    .subProcess("sub")
                    .start("sub-start")
                    .task("work")
                    .endSubProcess())
            .key();
    long instance = partition.create("old");

    // when, then
    assertRejected(Reason.INVALID_STATE, answer(instance, target));
    assertRejected(Reason.INVALID_STATE, answer(instance, target, new Mapping("work", "other")));
    assertRejected(Reason.INVALID_STATE, answer(instance, target, new Mapping("work", "work")));
    assertRejected(Reason.INVALID_ARGUMENT, answer(instance, target, new Mapping("x", "work")));
    assertRejected(Reason.INVALID_ARGUMENT, answer(instance, target, new Mapping("work", "x")));
    assertRejected(Reason.NOT_FOUND, answer(instance, 1));
    partition.work("work");
    partition.assertNothingLeft();
  }

  private Answer answer(long instance, long target, Mapping... mappings) {
    return partition
        .process(new MigrateProcessInstance(instance, target, List.of(mappings)))
        .answer();
  }

  private void migrate(long instance, long target, Mapping... mappings) {
    assertInstanceOf(Answer.Done.class, answer(instance, target, mappings));
  }
}
