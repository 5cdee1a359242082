package io.skep.partition.history;

import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.search.HistoryState;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Decides, from the status of the other replicas, where [HistoryRecovery] gets missing history.
///
/// A replica gives up only if every replica has answered and none can become complete. The replica
/// whose history reaches furthest then records the gap, and the others copy its history, so that
/// all have the same rows and the same gap.
final class HistorySources {
  /// The smallest total gap first. Unequal gaps never tie, so all replicas choose the same history.
  private static final Comparator<HistoryStatus> BY_GAPS =
      Comparator.comparingLong(HistorySources::missing)
          .thenComparing(HistorySources::bounds, Arrays::compare);

  private HistorySources() {}

  /// Another replica of the partition.
  sealed interface Peer {
    int nodeId();

    record Answering(int nodeId, HistoryStatus status) implements Peer {}

    /// An unreachable replica, which may return with a history.
    record Away(int nodeId) implements Peer {}
  }

  sealed interface Choice {
    /// Fetch a copy from any of these replicas, which are equally good.
    record Fetch(List<Integer> nodeIds) implements Choice {}

    /// Try again later. The reason completes the phrase "waits for".
    record Wait(String reason) implements Choice {}

    record GiveUp() implements Choice {}
  }

  /// @param own the status of this replica, whose history is incomplete
  static Choice choose(int self, HistoryStatus own, List<Peer> peers) {
    List<Integer> sources = best(usable(own, peers));
    if (!sources.isEmpty()) return new Choice.Fetch(sources);
    // Check unreachable replicas first, so that the operator sees a reason that needs action.
    for (Peer peer :
        peers.stream().sorted(Comparator.comparing(Peer.Answering.class::isInstance)).toList()) {
      String reason = reasonToWait(self, own, peer);
      if (reason != null)
        return new Choice.Wait("broker %d, which %s".formatted(peer.nodeId(), reason));
    }
    return new Choice.GiveUp();
  }

  /// Chooses for a replica that has lost segments. It does not wait for incomplete replicas,
  /// because they may be waiting for it. If one of them has the segments, [#better] finds it later.
  static Choice chooseForSegments(HistoryStatus own, List<Peer> peers) {
    List<Integer> sources =
        best(
            usable(own, peers).stream()
                .filter(peer -> peer.status().state() == HistoryState.READY)
                .toList());
    if (!sources.isEmpty()) return new Choice.Fetch(sources);
    for (Peer peer : peers) {
      if (peer instanceof Peer.Answering(_, HistoryStatus status)
          && status.state() == HistoryState.INCOMPLETE) continue;
      String reason = reasonToWait(0, own, peer);
      if (reason != null)
        return new Choice.Wait("broker %d, which %s".formatted(peer.nodeId(), reason));
    }
    return new Choice.GiveUp();
  }

  /// The replicas with the smallest gaps, if those are smaller than this replica's gaps.
  static List<Integer> better(HistoryStatus own, List<Peer> peers) {
    return best(
        usable(own, peers).stream()
            .filter(peer -> BY_GAPS.compare(peer.status(), own) < 0)
            .toList());
  }

  /// A history that has stopped following the log is as good as any, if it reaches far enough.
  private static List<Peer.Answering> usable(HistoryStatus own, List<Peer> peers) {
    return peers.stream()
        .filter(Peer.Answering.class::isInstance)
        .map(Peer.Answering.class::cast)
        .filter(
            peer ->
                peer.status().state() == HistoryState.READY
                    || peer.status().state() == HistoryState.INCOMPLETE)
        .filter(peer -> peer.status().position() >= own.needed())
        .toList();
  }

  private static List<Integer> best(List<Peer.Answering> peers) {
    return peers.stream()
        .filter(
            peer ->
                peers.stream()
                    .allMatch(other -> BY_GAPS.compare(peer.status(), other.status()) <= 0))
        .map(Peer.Answering::nodeId)
        .toList();
  }

  /// Why to wait for this peer instead of giving up; `null` if there is no reason.
  private static @Nullable String reasonToWait(int self, HistoryStatus own, Peer peer) {
    return switch (peer) {
      case Peer.Away _ ->
          "is unreachable and may have it: start that broker, or remove it from the cluster";
      case Peer.Answering(int nodeId, HistoryStatus status) ->
          switch (status.state()) {
            case DISABLED -> null;
            case READY -> "has not caught up with the log";
            case OPENING, RECOVERING, REBUILDING -> "is preparing its own history";
            case FAILING -> "cannot write its own history";
            case INCOMPLETE -> {
              if (own.position() >= status.needed()) yield "can complete this history from its log";
              boolean isAhead =
                  status.position() > own.position()
                      || (status.position() == own.position() && nodeId < self);
              yield isAhead ? "is also missing it and will record the gap" : null;
            }
          };
    };
  }

  private static long missing(HistoryStatus status) {
    return status.gaps().stream().mapToLong(gap -> gap.upTo() - gap.after()).sum();
  }

  private static long[] bounds(HistoryStatus status) {
    return status.gaps().stream().flatMapToLong(HistorySources::bounds).toArray();
  }

  private static LongStream bounds(HistoryGap gap) {
    return LongStream.of(gap.after(), gap.upTo());
  }
}
