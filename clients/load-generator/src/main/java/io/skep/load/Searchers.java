package io.skep.load;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.grpc.Status;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/// Simulates people who search during the scenario `lasting`. Each waits for a response, and pauses
/// for 0.5 to 1.5 s before the next search. Runs only on the gateway's event loop.
final class Searchers {
  private static final List<Search> SEARCHES = List.of(Search.values());

  private final RestGateway rest;
  private final String processId;
  private final WaitingOrders orders;
  private final Measurement measurement;
  private final SplittableRandom random = new SplittableRandom(1);
  private final Set<Sent> inFlight = new HashSet<>();
  private boolean isStopped;

  private record Sent(int searcher, Search search, long order, long atNanos) {}

  Searchers(RestGateway rest, String processId, WaitingOrders orders, Measurement measurement) {
    this.rest = rest;
    this.processId = processId;
    this.orders = orders;
    this.measurement = measurement;
  }

  void begin(int searchers) {
    for (int searcher = 0; searcher < searchers; searcher++)
      searchAfter(searcher, random.nextInt(1_000));
  }

  /// Starts no further searches.
  void stop() {
    isStopped = true;
  }

  boolean isIdle() {
    return inFlight.isEmpty();
  }

  /// Counts the open searches with the time that they have waited.
  void giveUp(long nowNanos) {
    for (Sent sent : inFlight) {
      measurement.searched(sent.search(), sent.atNanos(), nowNanos);
      measurement.failed(
          sent.search().call(),
          Status.DEADLINE_EXCEEDED.withDescription("no response before the end of the run"));
    }
    inFlight.clear();
  }

  private void searchAfter(int searcher, long pauseMs) {
    var _ = rest.loop().schedule(() -> search(searcher), pauseMs, MILLISECONDS);
  }

  private void search(int searcher) {
    if (isStopped) return;
    Search search = SEARCHES.get(random.nextInt(SEARCHES.size()));
    var sent = new Sent(searcher, search, orders.anyId(), System.nanoTime());
    inFlight.add(sent);
    send(sent, 0);
  }

  private void send(Sent sent, int refusals) {
    rest.search(
        sent.search().path(),
        sent.search().body(processId, sent.order()),
        Answer.to(rest, _ -> ended(sent, Status.OK), status -> failed(sent, status, refusals)));
  }

  private void failed(Sent sent, Status status, int refusals) {
    if (status.getCode() != Status.Code.RESOURCE_EXHAUSTED) {
      ended(sent, status);
      return;
    }
    measurement.refused();
    var _ =
        rest.loop()
            .schedule(() -> send(sent, refusals + 1), Operation.pauseMs(refusals), MILLISECONDS);
  }

  private void ended(Sent sent, Status status) {
    if (!inFlight.remove(sent)) return;
    if (!status.isOk()) measurement.failed(sent.search().call(), status);
    // A timeout is a slow search: without it, the latencies would look too good.
    if (status.isOk() || status.getCode() == Status.Code.DEADLINE_EXCEEDED)
      measurement.searched(sent.search(), sent.atNanos(), System.nanoTime());
    else measurement.lost(sent.atNanos());
    searchAfter(sent.searcher(), random.nextInt(500, 1_501));
  }
}
