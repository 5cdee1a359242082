package io.skep.domain.engine.admin.envelope;

import static io.skep.domain.engine.EngineFixture.createCommand;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineFixture.Step;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.JobCommand;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class AttributedCommandTest {
  private final EngineFixture partition = new EngineFixture();

  private long instance() {
    partition.deploy(ModelBuilder.process("order").start("start").task("work").end("end"));
    return partition.create("order");
  }

  private static Set<String> names(Step step) {
    assertTrue(step.records().size() > 0);
    return step.records().stream()
        .map(record -> record.origin().username())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void shouldSayInAllRecordsOfACommandWhoAskedForIt() {
    // given
    var cancel = new ReferencedCommand(new CancelProcessInstance(instance()), 17);
    Command restricted = RestrictedCommand.of(cancel, List.of("<default>"));

    // when
    Step canceled = partition.process(AttributedCommand.of(restricted, "ada"));

    // then
    assertTrue(canceled.records().size() > 3);
    assertEquals(Set.of("ada"), names(canceled));
    assertEquals(17, canceled.records().getLast().operationReference());

    // when
    Step created = partition.process(createCommand("order", "{}"));

    // then
    assertEquals(Set.of(""), names(created));
  }

  @Test
  void shouldSayWhoAskedForWhatIsRefused() {
    assertEquals(
        Set.of("ada"),
        names(partition.process(AttributedCommand.of(new CancelProcessInstance(5), "ada"))));
  }

  @Test
  void shouldSayOfEachItemOfABatchWhoBeganIt() {
    // given
    long instance = instance();
    var work = BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE);
    var create = new CreateBatch(1, 0, work, List.of(new BatchItem(instance, instance)));
    partition.process(AttributedCommand.of(create, "ada"));
    partition.restart();

    // when
    Step canceled = partition.process(new ContinueBatches());

    // then
    assertEquals(Set.of("ada"), names(canceled));
  }

  @Test
  void shouldNotWrapCommandsThatNeedNoAttribution() {
    Command complete = new JobCommand.CompleteJob(5, EngineFixture.json("{}"));
    Command cancel = new CancelProcessInstance(5);

    assertSame(complete, AttributedCommand.of(complete, "ada"));
    assertSame(cancel, AttributedCommand.of(cancel, null));
    assertSame(cancel, AttributedCommand.of(cancel, ""));
  }
}
