package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.incident.IncidentType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An instance on the smallest heap, which has room for 8 MB of variables and has 6.
@Tag("slow")
class InstanceSizeLimitTest {
  private final EngineFixture partition = new EngineFixture();
  private long instance;

  private static String large(String name) {
    return "{\"%s\":\"%s\"}".formatted(name, "x".repeat(3 << 20));
  }

  @BeforeEach
  void fill() {
    partition.limitTo(68);
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("work")
            .accompaniedBy("paid", Events.message("paid", "id"))
            .task("book")
            .at("work")
            .accompaniedBy("told", Events.signal("news"))
            .task("read"));
    instance = partition.create("order", "{\"id\":\"1\"}");
    assertInstanceOf(Answer.Done.class, partition.setVariables(instance, large("a")));
    assertInstanceOf(Answer.Done.class, partition.setVariables(instance, large("b")));
  }

  @Test
  void shouldRefuseAdditionalVariablesAndAcceptReplacements() {
    // when
    Answer refused = partition.setVariables(instance, large("c"));

    // then
    assertRejected(Reason.INVALID_STATE, refused);
    assertTrue(
        ((Rejection) refused)
            .message()
            .startsWith(
                "Expected at most 8388608 bytes of variables in process instance '%d', but there would be 9437454."
                    .formatted(instance)),
        ((Rejection) refused).message());
    assertInstanceOf(
        Answer.Done.class, partition.setVariables(instance, large("a").replace('x', 'y')));
  }

  @Test
  void shouldCountRestoredVariablesButNotOverwrittenValues() {
    // given
    partition.restart();
    assertRejected(Reason.INVALID_STATE, partition.setVariables(instance, large("c")));

    // when
    partition.setVariables(instance, "{\"a\":null}");

    // then
    assertInstanceOf(Answer.Done.class, partition.setVariables(instance, large("c")));
  }

  @Test
  void shouldCountALocalVariableInAdditionToTheOneThatItShadows() {
    long task = partition.element("work").key();
    assertRejected(Reason.INVALID_STATE, partition.setLocalVariables(task, large("a")));
  }

  @Test
  void shouldRefuseTheResultOfAJobAndKeepTheJob() {
    // given
    var job = partition.activate("work", 1, "id").getFirst();

    // when
    assertRejected(Reason.INVALID_STATE, partition.complete(job, large("c")));
    assertRejected(Reason.INVALID_STATE, partition.throwError(job, "oops", large("c")));
    partition.complete(job, "{\"c\":1}");

    // then
    assertFalse(partition.isRunning(instance));
  }

  @Test
  void shouldKeepAMessageBufferedUntilItsVariablesFit() {
    // when
    partition.publish("paid", "1", large("c"), Duration.ofHours(1));

    // then
    assertEquals(IncidentType.MESSAGE_SIZE_EXCEEDED, partition.incident().type());
    assertEquals(0, partition.elements("book").size());

    // when
    partition.setVariables(instance, "{\"a\":null}");
    partition.resolve(partition.incident().key());

    // then
    assertEquals(1, partition.elements("book").size());
  }

  @Test
  void shouldRaiseOneIncidentForMissedSignalsAndAcceptSmallOnes() {
    // when
    partition.broadcast("news", large("c"));
    partition.broadcast("news", large("d"));
    partition.broadcast("news", "{\"e\":1}");

    // then
    assertEquals(1, partition.incidents().size());
    assertTrue(partition.incident().message().contains("has not taken a signal"));
    assertEquals(1, partition.elements("read").size());

    // when
    partition.resolve(partition.incident().key());
    for (String type : List.of("work", "read"))
      partition.complete(partition.activate(type, 1, "id").getFirst(), "{}");

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldBlockATooLargeJobWithoutJoiningItsVariablesAndSayWhatToDo() {
    // when
    assertEquals(List.of(), partition.activate("work", 1));

    // then the figure is that of names and values alone
    String message = partition.incident().message();
    assertTrue(message.contains("about 6291467. Have its worker fetch only"), message);

    // when
    partition.resolve(partition.incident().key());

    // then
    assertEquals(1, partition.activate("work", 1, "id", "a").size());
  }

  @Test
  void shouldAcceptMoreVariablesOnALargerHeap() {
    partition.limitTo(740);
    assertInstanceOf(Answer.Done.class, partition.setVariables(instance, large("c")));
  }

  @Test
  void shouldHaveNoLimitInLogsOfLogic4() {
    partition.follow(4);
    assertInstanceOf(Answer.Done.class, partition.setVariables(instance, large("c")));
  }
}
