package io.skep.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.load.LastingStep.Task;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WaitingOrdersTest {
  private final WaitingOrders orders = new WaitingOrders(1);

  @Test
  void shouldContinueEachOrderAtOnceIfNoneIsToWait() {
    // when
    List<LastingStep> steps = run(4, 0);

    // then
    long first = steps.getFirst().order();
    assertEquals(
        List.of(
            new LastingStep(first, Task.CHECK),
            new LastingStep(first, Task.CHARGE),
            new LastingStep(first, Task.CLOSE),
            new LastingStep(first + 1, Task.CHECK)),
        steps);
  }

  @Test
  void shouldRunAllKindsOfStepsEquallyOftenRightAfterTheFilling() {
    // given
    fill(10_000);

    // when
    List<LastingStep> steps = run(900, 10_000);

    // then
    for (Task task : Task.values())
      assertEquals(300, (double) steps.stream().filter(step -> step.task() == task).count(), 50);
    assertEquals(10_000, orders.size(), 1.0);
  }

  @Test
  void shouldContinueOldAndNewOrdersAlike() {
    // given
    long first = orders.anyId() + 1;
    fill(10_000);

    // when
    List<Long> continued =
        run(900, 10_000).stream()
            .filter(step -> step.task() != Task.CHECK)
            .map(step -> step.order() - first)
            .toList();

    // then
    assertNotEquals(continued.stream().sorted().toList(), continued);
    long older = continued.stream().filter(number -> number < 5_000).count();
    assertTrue(older > 0.4 * continued.size() && older < 0.6 * continued.size(), "older: " + older);
  }

  @Test
  void shouldTakeIdsFromTheSeed() {
    assertEquals(new WaitingOrders(1).newOrder(), new WaitingOrders(1).newOrder());
    assertNotEquals(new WaitingOrders(1).newOrder(), new WaitingOrders(2).newOrder());
  }

  private void fill(int count) {
    while (orders.size() < count) {
      var step = Optional.of(orders.newOrder());
      while (step.isPresent()) step = orders.filled(step.get());
    }
  }

  private List<LastingStep> run(int steps, int keep) {
    return Stream.generate(() -> orders.next(keep)).limit(steps).peek(orders::completed).toList();
  }
}
