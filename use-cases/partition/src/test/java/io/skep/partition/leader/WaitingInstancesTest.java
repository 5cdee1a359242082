package io.skep.partition.leader;

import static io.skep.domain.engine.Events.message;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import org.junit.jupiter.api.Test;

class WaitingInstancesTest {
  private final Partitions partitions = new Partitions(3);
  private final WaitingInstances waiting = new WaitingInstances();

  @Test
  void shouldCountAnInstanceOnceUntilAllItsQueriesAreDelivered() {
    // given
    partitions.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("ship")
            .interruptedBy("withdrawn", message("withdrawn", "a"))
            .at("ship")
            .interruptedBy("stopped", message("stopped", "b")));
    create(2, 2);
    create(2, 3);
    create(1, 1);
    assertEquals(2, count());

    // when
    partitions.deliver(1, 2, 100);

    // then
    assertEquals(1, count());
    partitions.settle();
    assertEquals(0, count());
  }

  private void create(int homeOfA, int homeOfB) {
    String variables =
        "{\"a\":\"%s\",\"b\":\"%s\"}"
            .formatted(partitions.correlationKeyOf(homeOfA), partitions.correlationKeyOf(homeOfB));
    partitions.get(1).create("order", variables);
  }

  private int count() {
    for (int id = 2; id <= 3; id++)
      waiting.follow(id, partitions.get(1).state().mailboxes().get(id));
    return waiting.count();
  }
}
