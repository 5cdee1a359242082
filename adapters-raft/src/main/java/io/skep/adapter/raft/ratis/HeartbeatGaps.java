package io.skep.adapter.raft.ratis;

import io.skep.adapter.raft.settings.InternalApiSettings;

/// Measures the gaps between the heartbeats of a live leader, since the next gap may be as long.
final class HeartbeatGaps {
  private final RatisGroup group;
  private final AdaptiveElectionTimeout electionTimeout;

  /// Between two of its signs of life, on a quiet machine.
  private final long usualMs;

  private int leader = -1;
  private long term;
  private long silentMs;

  HeartbeatGaps(
      RatisGroup group, AdaptiveElectionTimeout electionTimeout, InternalApiSettings settings) {
    this.group = group;
    this.electionTimeout = electionTimeout;
    // Ratis leaders send two heartbeats per election timeout.
    this.usualMs = settings.electionTimeoutMin().toMillis() / 2;
  }

  /// To be called regularly, on one thread at a time.
  void look() {
    int followed = group.leader();
    long now = group.term();
    if (followed < 0 || !group.follows(followed, now)) {
      leader = -1;
      return;
    }
    long silentNowMs = group.leaderSilentMs();
    if (followed == leader && now == term && silentNowMs < silentMs && silentMs > usualMs) {
      electionTimeout.silent(silentMs - usualMs);
    }
    leader = followed;
    term = now;
    silentMs = silentNowMs;
  }
}
