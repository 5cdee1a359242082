package io.skep.partition.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.protocol.QueryResult.HistoryRead;
import io.skep.partition.history.HistoryPeers.Fetched;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.SimulatedTime;
import io.skep.port.out.history.HistoryFeed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HistoryDownloadTest {
  private final SimulatedTime time = new SimulatedTime();
  private final FakeMembership membership = FakeMembership.withLeaders(2, 1);
  private final FakeBrokers brokers = new FakeBrokers();
  private final HistoryPeers peers = new HistoryPeers(1, 0, time, time, membership, () -> brokers);
  private final List<String> received = new ArrayList<>();
  private boolean isWanted = true;

  private CompletableFuture<Fetched> fetch() {
    HistoryPeers.Receiver receiver =
        (offset, piece) -> {
          received.add(offset + "+" + piece.length);
          return CompletableFuture.completedStage(null);
        };
    return peers
        .fetch(1, HistoryFeed.Stored.NOTHING, receiver, () -> isWanted)
        .toCompletableFuture();
  }

  private void answer(int bytes) {
    brokers.last().answer(new HistoryRead(new byte[bytes]));
  }

  private CopyHistory requested() {
    return (CopyHistory) brokers.last().request();
  }

  private void refuseFor(int seconds, Reason reason) {
    for (int i = 0; i < seconds; i++) {
      brokers.last().refuse(reason);
      time.pass(1_000);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"INTERRUPTED", "UNREACHABLE", "TIMEOUT", "RESOURCE_EXHAUSTED", "INTERNAL"})
  void shouldContinueTheSameCopyAfterEachFailedPiece(Reason reason) {
    // given
    var fetched = fetch();
    long copyId = requested().copyId();
    answer(100);

    // when
    refuseFor(3, reason);
    assertEquals(new CopyHistory(1, copyId, 100), requested());
    answer(50);
    refuseFor(3, reason);
    assertEquals(new CopyHistory(1, copyId, 150), requested());
    answer(0);

    // then
    assertEquals(Fetched.INSTALLED, fetched.getNow(null));
    assertEquals(List.of("0+100", "100+50", "150+0"), received);
  }

  @Test
  void shouldWaitForTheSourceAsLongAsTheCopyHasTaken() {
    var fetched = fetch();
    time.pass(60_000);
    answer(100);

    refuseFor(60, Reason.UNREACHABLE);
    assertFalse(fetched.isDone());
    refuseFor(1, Reason.UNREACHABLE);

    assertTrue(fetched.isCompletedExceptionally());
  }

  @Test
  void shouldGiveUpSoonIfTheSourceHasLostTheCopy() {
    var fetched = fetch();
    time.pass(60_000);
    answer(100);

    refuseFor(4, Reason.RESOURCE_EXHAUSTED);

    assertTrue(fetched.isCompletedExceptionally());
  }

  @Test
  void shouldNeverRequestTheFirstPieceOfACopyTwice() {
    // given
    var failed = fetch();
    long copyId = requested().copyId();

    // when
    refuseFor(1, Reason.INTERRUPTED);
    var next = fetch();

    // then
    assertTrue(failed.isCompletedExceptionally());
    assertFalse(next.isDone());
    assertEquals(2, brokers.sent.size());
    assertNotEquals(copyId, requested().copyId());
  }

  @Test
  void shouldIgnoreTheLateResponseOfASourceThatLeftTheTopology() {
    // given
    var fetched = fetch();
    answer(100);

    // when
    membership.die(1);
    time.pass(3_000);
    answer(50);

    // then
    assertFalse(fetched.isDone());
    assertEquals(List.of("0+100"), received);
    time.pass(5_000);
    assertTrue(fetched.isCompletedExceptionally());
  }

  @Test
  void shouldStopRetryingACopyThatIsNoLongerNeeded() {
    var fetched = fetch();
    answer(100);
    isWanted = false;

    refuseFor(3, Reason.UNREACHABLE);

    assertTrue(fetched.isCompletedExceptionally());
    assertEquals(0, time.scheduled());
  }
}
