package io.skep.partition.usage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.expression.FakeExpression;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.PartitionReplica;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.in.LoadReport.Stall;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StallTest {
  private final BrokerWorld world = new BrokerWorld(1, 1);
  private final SimulatedPartition partition = SimulatedPartition.alone(world);
  private final PartitionReplica replica = partition.replica(0);
  private Stall seen;
  private boolean wasHealthy;

  /// Runs an expression that takes so long, at whose end another thread looks at the replica.
  private void evaluateFor(long ms) {
    var slow =
        FakeExpression.of(
            "slow",
            _ -> {
              world.time.pass(ms);
              return CompletableFuture.supplyAsync(this::look)
                  .orTimeout(30, TimeUnit.SECONDS)
                  .join();
            });
    partition.deploy(ModelBuilder.process("match").start("start").script("join", slow, "r"));
    partition.run(SimulatedPartition.create("match"));
  }

  private boolean look() {
    seen = replica.load().stall();
    wasHealthy = replica.report().healthy();
    return true;
  }

  @Test
  void shouldNameProcessAndElementOfAStallWithoutTheEnginesLock() {
    // when
    evaluateFor(EntryWatch.STALL_MS);

    // then
    assertEquals(new Stall(EntryWatch.STALL_MS, new ProcessName("", "match")), seen);
    assertFalse(wasHealthy);
    assertEquals(1, world.errors.size(), world.errors::toString);
    String line = world.errors.getFirst();
    assertTrue(line.contains("for 10 s, now at element 'join' of process 'match'"), line);
    assertNull(replica.load().stall());
    assertTrue(replica.report().healthy());
  }

  @Test
  void shouldLogASlowEntryOnceAndStayHealthy() {
    evaluateFor(EntryWatch.STALL_MS - 1);

    assertNull(seen);
    assertTrue(wasHealthy);
    List<String> lines = world.notes.stream().filter(line -> line.contains("is slow")).toList();
    assertEquals(1, lines.size(), lines::toString);
    assertTrue(lines.getFirst().contains("element 'join' of process 'match'"), lines::toString);
  }
}
