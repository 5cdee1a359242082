package io.skep.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The clock and the purge reach all partitions, which send each other messages meanwhile.
class PartitionsTest {
  private static final int INSTANCES = 30;

  private final Broker broker =
      BrokerStart.start(Map.of("zeebe.broker.cluster.partitionsCount", "3"));

  @AfterEach
  void stop() {
    broker.close();
  }

  private List<Long> orders() throws IOException {
    try (InputStream file = PartitionsTest.class.getResourceAsStream("/order.bpmn")) {
      broker.deploy(Map.of("order.bpmn", file.readAllBytes()));
    }
    var keys = new ArrayList<Long>();
    for (int i = 0; i < INSTANCES; i++)
      keys.add(broker.create("order", "{\"order\":\"A" + i + "\"}"));
    return keys;
  }

  private void complete(String type) {
    broker.work(type, _ -> Map.of());
  }

  private InstanceAssert order(long key) {
    return new InstanceAssert(broker, key);
  }

  @Test
  @Tag("slow")
  void shouldPurgeWorkInFlightBetweenPartitions() throws IOException {
    complete("pay");
    complete("ship");
    for (int round = 0; round < 5; round++) {
      // given: subscriptions are opened on other partitions right now
      List<Long> before = orders();

      // when
      broker.purge();

      // then
      for (long key : before) assertTrue(broker.instance(key).isEmpty());
    }

    // then: messages find those that are new, each its own
    List<Long> orders = orders();
    for (int i = 0; i < INSTANCES; i++)
      broker.publish("paid", "A" + i, 60_000, "{\"by\":" + i + "}");
    for (int i = 0; i < INSTANCES; i++) order(orders.get(i)).isCompleted().hasVariable("by", i);
  }

  @Test
  void shouldMoveTheTimeOfAllPartitions() throws IOException {
    // given
    complete("pay");
    List<Long> orders = orders();
    for (long order : orders) order(order).isWaitingAt("ship");

    // when
    broker.addTime(Duration.ofDays(2).toMillis());

    // then
    for (long order : orders) order(order).hasPassed("told");
    assertEquals(3, orders.stream().map(key -> key >>> 51).distinct().count());
  }
}
