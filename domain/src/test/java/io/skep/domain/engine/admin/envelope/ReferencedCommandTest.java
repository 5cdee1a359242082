package io.skep.domain.engine.admin.envelope;

import static io.skep.domain.engine.EngineFixture.createCommand;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import org.junit.jupiter.api.Test;

class ReferencedCommandTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldMarkAllRecordsOfACommandAndNoOthers() {
    // given
    partition.deploy(ModelBuilder.process("order").start("start").task("work").end("end"));

    // when
    var create = partition.process(new ReferencedCommand(createCommand("order", "{}"), 17));
    var job = partition.activate("work");
    var cancel = partition.process(new CancelProcessInstance(job.processInstanceKey()));

    // then
    assertTrue(create.records().size() > 5);
    for (Record record : create.records()) assertEquals(17, record.operationReference());
    for (Record record : cancel.records()) assertEquals(0, record.operationReference());
  }

  @Test
  void shouldMarkRejections() {
    // when
    var step = partition.process(new ReferencedCommand(new CancelProcessInstance(5), 17));

    // then
    assertEquals(17, step.records().getFirst().operationReference());
    assertEquals(new CancelProcessInstance(5), step.records().getFirst().content());
  }
}
