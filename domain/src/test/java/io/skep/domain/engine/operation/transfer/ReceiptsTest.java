package io.skep.domain.engine.operation.transfer;

import static io.skep.domain.engine.operation.transfer.Target.paths;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer.ImportForwarded;
import io.skep.domain.engine.Answer.InstanceImported;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.operation.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.operation.transfer.ImportOptions.Suspension;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ConfigureUniqueness;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Each id is imported once, on three partitions.
class ReceiptsTest {
  private static final String WORK = "'children':[{'id':'e','elementId':'work'}]";
  private static final ImportOptions AGAIN = new ImportOptions(Suspension.AS_WRITTEN, true, false);
  private static final ImportOptions DRY = new ImportOptions(Suspension.AS_WRITTEN, false, true);

  private final Target target = new Target(3);
  private final Partitions partitions = target.partitions;
  private final String id = partitions.correlationKeyOf(1);

  /// Its business id is at home on partition 2, and its message on 3.
  private final String roundabout =
      "'businessId':'%s','startCorrelationKey':'%s',%s"
          .formatted(partitions.correlationKeyOf(2), partitions.correlationKeyOf(3), WORK);

  @BeforeEach
  void deploy() {
    partitions.deploy(
        ModelBuilder.process("order").startOnMessage("start", "go").task("work").end("end"));
    partitions.get(1).process(new ConfigureUniqueness(true));
    partitions.settle();
  }

  @Test
  void shouldAnswerARepeatWithTheFirstKeysWhileItRunsAndAMonthLonger() {
    // given
    InstanceImported first = target.send(id, roundabout);
    assertEquals(3, Routing.ofKey(first.processInstanceKey()));
    passDays(100);
    assertRepeats(first);

    // when
    partitions.get(3).work("work");
    passDays(30);

    // then
    assertRepeats(first);
    passDays(62);
    assertNothingLeft();
  }

  private void assertRepeats(InstanceImported first) {
    for (int partition = 1; partition <= 3; partition++) partitions.get(partition).restart();
    for (ImportOptions options : List.of(ImportOptions.USUAL, DRY)) {
      InstanceImported again = target.send(id, roundabout, options);
      assertEquals(ImportStatus.ALREADY_IMPORTED, again.status());
      assertEquals(first.keys(), again.keys());
    }
  }

  @Test
  void shouldFindTheFirstImportOfAnInstanceThatHasChangedSince() {
    long key = target.install(id, roundabout);
    assertEquals(key, target.send(id, WORK).processInstanceKey());
  }

  @Test
  void shouldInstallItAgainOnlyOnceItHasEnded() {
    // given
    long key = target.install(id, roundabout);
    assertEquals(ImportStatus.ALREADY_IMPORTED, target.send(id, roundabout, AGAIN).status());

    // when
    partitions.get(3).cancel(key);
    partitions.settle();
    InstanceImported again = target.send(id, roundabout, AGAIN);

    // then
    assertEquals(ImportStatus.IMPORTED, again.status());
    assertNotEquals(key, again.processInstanceKey());
    assertEquals(again.keys(), target.send(id, roundabout).keys());
    assertEquals(1, partitions.get(2).state().claims().count());
    partitions.get(3).work("work");
    passDays(92);
    assertNothingLeft();
  }

  @Test
  void shouldRefuseAnotherInstanceUnderAKnownId() {
    target.install(id, "'startedAt':1000," + WORK);
    assertEquals(
        List.of("$.startedAt"), paths(target.send(id, "'startedAt':2000," + WORK).faults()));
  }

  @Test
  void shouldKeepItsBusinessIdAndItsMessageKeyFromOthers() {
    // given
    target.install(id, roundabout);
    String startKey = partitions.correlationKeyOf(3);

    // when
    partitions.publish("go", startKey, "{}");

    // then
    assertEquals(
        List.of("$.businessId"), paths(target.send("other", roundabout).faults()).subList(0, 1));
    assertEquals(
        List.of("$.startCorrelationKey"),
        paths(
            target
                .send("third", "'startCorrelationKey':'%s',%s".formatted(startKey, WORK))
                .faults()));
    assertEquals(1, partitions.get(3).elements("work").size());
    partitions.get(3).work("work");
    assertEquals(1, partitions.get(3).elements("work").size(), "the message starts the next");
  }

  @Test
  void shouldGiveABusinessIdBackWhenAGatewayIsLostHalfway() {
    // given
    var command = new ImportInstance(Target.instance(id, roundabout), ImportOptions.USUAL);
    for (int partition = 1; partition <= 2; partition++)
      command =
          command.following(
              assertInstanceOf(
                  ImportForwarded.class, partitions.get(partition).process(command).answer()));
    assertEquals(1, partitions.get(2).state().claims().count());

    // when
    passDays(1);

    // then
    assertNothingLeft();
  }

  @Test
  void shouldLeaveNothingOfADryRun() {
    assertEquals(ImportStatus.IMPORTABLE, target.send(id, roundabout, DRY).status());
    assertNothingLeft();
  }

  private void passDays(int days) {
    for (int day = 0; day < days; day++) {
      partitions.settle();
      for (int partition = 1; partition <= 3; partition++)
        partitions.get(partition).pass(Duration.ofDays(1));
    }
    partitions.settle();
  }

  private void assertNothingLeft() {
    partitions.assertNothingLeft();
    for (int partition = 1; partition <= 3; partition++)
      assertEquals(0, partitions.get(partition).state().receipts().count());
  }
}
