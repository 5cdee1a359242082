package io.skep.domain.engine.admin.slot;

import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.admin.slot.SlotSteps.keyOn;
import static io.skep.domain.engine.admin.slot.SlotSteps.onMessage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.ImportForwarded;
import io.skep.domain.engine.Answer.InstanceImported;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.admin.scale.ScaleCommand;
import io.skep.domain.engine.operation.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.operation.transfer.ImportStatus;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ConfigureUniqueness;
import io.skep.domain.json.JsonObject;
import org.junit.jupiter.api.Test;

/// The business ID of an import that is under way while slots move.
class ImportsDuringMovesTest {
  private final Partitions partitions = new Partitions(1);
  private final EngineFixture first = partitions.get(1);
  private ImportInstance command;

  /// Spreads the slots over two partitions, and sends an import to the first.
  private void begin(String businessId, String correlationKey) {
    partitions.deploy(onMessage("order"));
    first.process(new ConfigureUniqueness(true));
    partitions.activate();

    partitions.moveSlots(2);
    JsonObject instance =
        json(
            "{'formatVersion':1,'source':'old','id':'a','process':{'id':'order','version':1},'businessId':'%s','startCorrelationKey':'%s','children':[{'id':'e','elementId':'work'}]}"
                .formatted(businessId, correlationKey)
                .replace('\'', '"'));
    command = new ImportInstance(instance, ImportOptions.USUAL);
    forwardFrom(1);
  }

  private void forwardFrom(int partitionId) {
    Answer answer = partitions.get(partitionId).process(command).answer();
    command = command.following(assertInstanceOf(ImportForwarded.class, answer));
  }

  private void installOn(int partitionId) {
    Answer answer = partitions.get(partitionId).process(command).answer();
    assertEquals(ImportStatus.IMPORTED, assertInstanceOf(InstanceImported.class, answer).status());
  }

  private void assertHeldUntilTheEnd(int partitionId) {
    partitions.settle();
    assertEquals(1, first.state().claims().count());
    partitions.get(partitionId).work("work");
    partitions.settle();
    assertEquals(0, first.state().claims().count());
  }

  @Test
  void shouldKeepTheIdOfAnImportThatIsForwardedAgain() {
    // given
    begin(keyOn(1, 1, 1), keyOn(1, 2, 3));
    partitions.activate();
    partitions.moveSlots(3);
    forwardFrom(2);

    // when
    installOn(3);
    partitions.deliver(3, 1, 100);

    // then
    assertEquals(1, first.state().claims().count());
    assertHeldUntilTheEnd(3);
  }

  @Test
  void shouldKeepAnIdThatARetiringPartitionHasReserved() {
    // given
    begin(keyOn(1, 2), keyOn(1, 1));
    forwardFrom(2);
    partitions.moveSlots(1);

    // when
    partitions.get(2).process(new ScaleCommand.RetirePartition());
    partitions.settle();

    // then
    assertEquals(1, first.state().claims().count());
    installOn(1);
    partitions.retireLast();
    assertHeldUntilTheEnd(1);
  }

  @Test
  void shouldRepeatAnImportWhosePartitionWasRemoved() {
    // given
    begin(keyOn(1, 1), keyOn(1, 2));
    partitions.moveSlots(1);
    partitions.retireLast();

    // when
    var repeat = new ImportInstance(command.instance(), ImportOptions.USUAL);
    Answer answer = SlotSteps.send(1, repeat, partitions);

    // then
    assertEquals(ImportStatus.IMPORTED, assertInstanceOf(InstanceImported.class, answer).status());
    assertHeldUntilTheEnd(1);
  }
}
