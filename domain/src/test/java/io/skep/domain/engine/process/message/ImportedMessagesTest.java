package io.skep.domain.engine.process.message;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.message.MessageCommand.ImportMessage;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImportedMessagesTest {
  private static final long HOUR_MS = 3_600_000;

  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldGoOnlyToProcessesThatHaveNotHadIt() {
    // given
    partition.deploy(MessageModels.waiting("had"));
    partition.deploy(MessageModels.waiting("other"));
    partition.deploy(MessageModels.waiting("late"));
    long had = partition.create("had", "{\"id\":\"a\"}");
    long other = partition.create("other", "{\"id\":\"a\"}");

    // when
    keep(HOUR_MS, "", List.of("had"));
    partition.restart();

    // then
    assertTrue(partition.isRunning(had));
    assertFalse(partition.isRunning(other));
    assertTrue(partition.isRunning(partition.create("had", "{\"id\":\"a\"}")));
    assertFalse(partition.isRunning(partition.create("late", "{\"id\":\"a\"}")));
  }

  @Test
  void shouldStartAnInstanceOnlyWhenTheHolderOfItsKeyEnds() {
    // given
    partition.deploy(
        ModelBuilder.process("order").startOnMessage("start", "paid").task("work").end("end"));

    // when
    keep(HOUR_MS, "", List.of());

    // then
    assertEquals(List.of(), partition.activate("work", 10));
    partition.publish("paid", "a", "{}");
    partition.work("work");
    ActivatedJob next = partition.activate("work");
    assertEquals("{\"n\":1}", next.variables().toString());
  }

  @Test
  void shouldKeepItsIdUntilItsDeadline() {
    // given
    keep(HOUR_MS, "once", List.of());

    // when
    Answer again = keep(HOUR_MS, "once", List.of());
    partition.pass(Duration.ofHours(1));

    // then
    assertRejected(Reason.ALREADY_EXISTS, again);
    assertEquals(0, partition.state().messages().count());
  }

  @Test
  void shouldNotBeKeptAfterItsDeadline() {
    assertEquals(new Answer.Done(0), keep(0, "", List.of()));
    assertEquals(0, partition.state().messages().count());
  }

  @Test
  void shouldRefuseTooManyTakers() {
    List<String> takers = Collections.nCopies(ImportMessage.MAX_TAKERS + 1, "process");
    assertRejected(Reason.INVALID_ARGUMENT, keep(HOUR_MS, "", takers));
  }

  private Answer keep(long leftMs, String id, List<String> takers) {
    long deadlineMs = partition.nowMs() + leftMs;
    var command =
        new ImportMessage("paid", "a", deadlineMs, id, json("{\"n\":1}"), TENANT, "", takers);
    return partition.process(command).answer();
  }
}
