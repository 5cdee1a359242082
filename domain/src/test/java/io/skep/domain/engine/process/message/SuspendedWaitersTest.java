package io.skep.domain.engine.process.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A suspended instance keeps its place among those that wait for a message.
class SuspendedWaitersTest {
  private final Partitions partitions = new Partitions(2);
  private final EngineFixture here = partitions.get(1);

  private long create(String key) {
    long instance = here.create("order", "{\"id\":\"%s\"}".formatted(key));
    partitions.settle();
    return instance;
  }

  private void pay(String key) {
    partitions.publish("paid", key, "{}", Duration.ZERO);
    partitions.settle();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void shouldBeFirstAgainAfterItWasPassedOver(int partitionOfKey) {
    // given
    partitions.deploy(
        ModelBuilder.process("order").start("start").waitFor("wait", Events.message("paid", "id")));
    String key = partitions.correlationKeyOf(partitionOfKey);
    long first = create(key);
    long second = create(key);
    long third = create(key);
    here.process(new SuspendProcessInstance(first));
    partitions.settle();

    // when
    pay(key);
    partitions.get(partitionOfKey).restart();
    here.process(new ResumeProcessInstance(first));
    partitions.settle();
    pay(key);

    // then
    assertEquals(List.of(third), Stream.of(first, second, third).filter(here::isRunning).toList());

    // when
    here.process(new SuspendProcessInstance(third));
    partitions.settle();
    here.cancel(third);
    partitions.settle();

    // then
    partitions.assertNothingLeft();
  }
}
