package io.skep.adapter.connector.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.connector.webhook.CatalogCopy.Current;
import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.protocol.PartitionQuery.FetchInbound;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.QueryResult.InboundFetched;
import io.skep.http.Problem;
import io.skep.port.out.Reply;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CatalogCopyTest {
  private final SimulatedTime time = new SimulatedTime();
  private final List<PartitionRequest> asked = new ArrayList<>();
  private Reply.Listener listener;
  private final CatalogCopy copy =
      new CatalogCopy(
          (request, _, _, its) -> {
            asked.add(request);
            listener = its;
          },
          time,
          Runnable::run,
          (fingerprint, versions) -> new Catalog(fingerprint, versions, Map.of(), Map.of()));

  @Test
  void shouldServeNoRequestByARoundThatBeganBeforeIt() {
    // given
    var early = copy.current(true);
    var late = List.of(copy.current(true), copy.current(true));

    // when
    answer(3, false, 1);
    boolean wasServed = late.getFirst().isDone();
    answer(5, false, 1, 2);

    // then
    assertFalse(wasServed);
    assertEquals(List.of(1L), keys(early));
    late.forEach(each -> assertEquals(List.of(1L, 2L), keys(each)));
    assertEquals(List.of(new FetchInbound(0, 0), new FetchInbound(3, 0)), asked);
  }

  @Test
  void shouldPauseForUnknownContextsButNotForKnownOnes() {
    // given
    var _ = copy.current(false);
    answer(3, false);

    // when
    for (int i = 0; i < 1_000; i++) assertFalse(copy.current(false).isDone());
    int duringPause = asked.size();
    time.pass(CatalogCopy.PAUSE_MS);
    answer(3, false);
    var known = copy.current(true);
    answer(3, false);

    // then
    assertEquals(1, duringPause);
    assertTrue(known.isDone());
    assertEquals(3, asked.size());
  }

  @Test
  void shouldBeginAgainWhenThePagesChangeOrTheLeaderIsLost() {
    // given
    var current = copy.current(true);

    // when
    answer(3, true, 1);
    answer(5, false, 2);
    answer(5, true, 2);
    listener.onReply(new Reply.Refused(Reply.Reason.INTERRUPTED, "", -1));
    answer(5, false, 4);

    // then
    assertEquals(List.of(2L, 4L), keys(current));
    assertEquals(
        List.of(0L, 1L, 0L, 2L, 2L),
        asked.stream().map(each -> ((FetchInbound) each).afterKey()).toList());
  }

  @Test
  void shouldRefuseRatherThanServeByAnOldCopy() {
    // given
    var _ = copy.current(true);
    answer(3, false, 1);

    // when
    var current = copy.current(true);
    listener.onReply(new Reply.Refused(Reply.Reason.TIMEOUT, "", -1));

    // then
    assertEquals(503, ((Problem) current.exceptionNow()).status());
  }

  private void answer(long fingerprint, boolean isMore, long... keys) {
    List<InboundVersion> versions =
        LongStream.of(keys)
            .mapToObj(key -> new InboundVersion(key, 0, "", "", 1, true, List.of(), List.of()))
            .toList();
    listener.onReply(
        new Reply.Answered(new InboundFetched(fingerprint, versions, isMore, List.of())));
  }

  private static List<Long> keys(CompletableFuture<Current> current) {
    return current.resultNow().catalog().versions().stream().map(InboundVersion::key).toList();
  }
}
