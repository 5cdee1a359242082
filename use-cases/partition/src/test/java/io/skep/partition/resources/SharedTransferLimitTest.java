package io.skep.partition.resources;

import static io.skep.port.out.PartitionMetrics.Transfer.HISTORY;
import static io.skep.port.out.PartitionMetrics.Transfer.SNAPSHOT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.port.in.TransferLimit;
import io.skep.port.out.NoMetrics;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedTransferLimitTest {
  private final SimulatedTime time = new SimulatedTime();
  private final List<String> counted = new ArrayList<>();
  private final NoMetrics metrics =
      new NoMetrics() {
        @Override
        public void transferred(int partitionId, Transfer kind, int bytes, long waitNanos) {
          counted.add(partitionId + " " + kind + " " + bytes + " " + inMs(waitNanos));
        }
      };

  private static long inMs(long nanos) {
    return Math.round(nanos / 1e6);
  }

  @Test
  void shouldShareTheLimitBetweenPartitionsAndKindsAndSaveNoIdleTime() {
    var limit = new SharedTransferLimit(1_000, time, metrics);
    time.pass(60_000);

    assertEquals(0, limit.reserve(1, SNAPSHOT, 100));
    assertEquals(100, inMs(limit.reserve(2, HISTORY, 50)));
    time.pass(30);
    assertEquals(120, inMs(limit.reserve(3, SNAPSHOT, 100)));

    assertEquals("2 HISTORY 50 100", counted.get(1));
    assertEquals(100, limit.maxPieceBytes());
  }

  @Test
  void shouldOnlyCountWithoutALimit() {
    var limit = new SharedTransferLimit(TransferLimit.NONE, time, metrics);

    assertEquals(0, limit.reserve(1, SNAPSHOT, Integer.MAX_VALUE));
    assertEquals(0, limit.reserve(1, HISTORY, 7));

    assertEquals("1 HISTORY 7 0", counted.getLast());
    assertEquals(Integer.MAX_VALUE, limit.maxPieceBytes());
  }
}
