package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.limits.ElementLimit;
import io.skep.domain.engine.process.element.limits.Runaways;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The log entries of release 0.6 keep their limit of active elements.
@Tag("slow")
class ElementLimitTest extends GrowingInstance {
  private static final int LIMIT = ElementLimit.of(new HeapLimits(SMALL_HEAP));
  private static final int LOGIC_OF_0_5 = 17;
  private static final int LOGIC_OF_0_6 = 18;

  @BeforeEach
  void followTheLogicOfRelease06() {
    logicVersion = LOGIC_OF_0_6;
  }

  @Test
  void shouldStopAReminderThatLeadsBackIntoItsTaskUntilTheIncidentIsResolved() {
    // given
    start(reminder());

    // when
    passHours(13);

    // then
    assertStoppedAt(LIMIT);
    assertTrue(incidents.getFirst().message().contains("of process 'order'"));

    // when: the timers add nothing, also after a restart
    int steps = stoppedSteps();
    restart();
    passHours(3);

    // then
    assertEquals(steps, stoppedSteps());
    assertEquals(Long.MAX_VALUE, engine.nextDueAtMs());
    assertFalse(engine.state().due().hasPostponed());

    // when
    resolve();
    passHours(1);

    // then
    assertStoppedAt(2 * LIMIT);
    assertCancels();
  }

  @Test
  void shouldNotLetResolvedIncidentsGrowAnInstanceBeyondTheHeap() {
    // given
    start(reminder());
    passHours(13);

    // when
    for (int i = 0; i < 4; i++) {
      resolve();
      passHours(1);
    }

    // then
    assertStoppedAt(20_000);
    assertTrue(incidents.getFirst().message().contains("increase SKEP_MEMORY"));

    // when
    engine.limitTo(194);
    resolve();

    // then
    assertEquals(List.of(), incidents);
    assertTrue(elements() > 20_000);
  }

  @Test
  void shouldGiveAnInstanceOfAnEarlierReleaseItsSizePlusTheLimit() {
    // given
    logicVersion = LOGIC_OF_0_5;
    start(reminder());
    passHours(13);
    assertEquals(8_192, elements());

    // when
    logicVersion = LOGIC_OF_0_6;
    passHours(1);

    // then
    assertStoppedAt(8_192 + LIMIT);
  }

  @Test
  void shouldGiveAnInstanceItsSizePlusTheLimitWhenTheHeapShrinks() {
    // given
    engine.limitTo(194);
    start(reminder());
    passHours(13);
    assertEquals(List.of(), incidents);

    // when
    engine.limitTo(SMALL_HEAP);
    passHours(1);

    // then
    assertStoppedAt(8_192 + LIMIT);
  }

  @Test
  void shouldLeaveALoopToTheLimitsOfRunaways() {
    // when
    start(ModelBuilder.process("order").start("start").each(Each.times(3 * LIMIT)).task("send"));

    // then
    assertEquals(1, incidents.size());
    assertTrue(incidents.getFirst().message().contains("without waiting"));
    assertTrue(elements() > new HeapLimits(SMALL_HEAP).scaled(Runaways.MAX_ELEMENTS));

    // when
    resolve();

    // then
    assertTrue(incidents.getFirst().message().contains("without waiting"));
  }

  @Test
  void shouldStopALoopThatStartsBesideOthers() {
    // given
    start(
        ModelBuilder.process("order")
            .start("start")
            .each(Each.times(4_000))
            .task("send")
            .accompaniedBy("late", Events.after("PT1H"))
            .each(Each.times(4_000))
            .task("again"));

    // when
    passHours(1);

    // then
    assertStoppedAt(LIMIT);
    resolve();
    assertEquals(List.of(), incidents);
    assertEquals(8_002, elements());
  }

  private void assertStoppedAt(int limit) {
    assertEquals(1, incidents.size(), () -> "incidents at " + elements() + " elements");
    assertEquals(instance, incidents.getFirst().elementInstanceKey());
    String message = incidents.getFirst().message();
    assertTrue(message.contains("at most %d active elements".formatted(limit)), message);
    assertTrue(elements() <= limit && elements() > limit - 200, () -> elements() + " elements");
  }
}
