package io.skep.gateway.privacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.cluster.layout.BrokerId;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.port.in.backup.BackupPlan;
import io.skep.port.out.Scheduler;
import io.skep.port.out.backup.PendingErasures;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoredErasuresTest {
  @ParameterizedTest
  @CsvSource({"0, 1000", "2, 7000", "99, 31000"})
  void shouldStaggerTheFirstAttemptByTheIndexOfTheBrokerWithOrWithoutAZone(int index, long ms) {
    assertEquals(List.of(ms), delaysOf(index));
    assertEquals(List.of(ms), delaysOf(new BrokerId("east", index).nodeId()));
  }

  private static List<Long> delaysOf(int nodeId) {
    var scheduler = new Delays(new ArrayList<>());
    var plan = new BackupPlan(nodeId, "", 0, null, null);
    new RestoredErasuresUseCase(new Pending(), null, null, null, null, plan, scheduler, null)
        .start();
    return scheduler.ms();
  }

  private record Delays(List<Long> ms) implements Scheduler {
    @Override
    public Cancellable schedule(long delayMs, Runnable task) {
      ms.add(delayMs);
      return () -> {};
    }

    @Override
    public void runBlocking(String name, Runnable task) {
      throw new AssertionError();
    }
  }

  private record Pending() implements PendingErasures {
    @Override
    public boolean exist() {
      return true;
    }

    @Override
    public List<ErasureRecord> read() {
      return List.of();
    }

    @Override
    public void markBegun() {}

    @Override
    public boolean haveBegun() {
      return false;
    }

    @Override
    public void delete() {}
  }
}
