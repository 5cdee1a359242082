package io.skep.adapter.raft.ratis;

import io.skep.adapter.raft.InternalApiSettings;

/// Notices how long a leader was silent that lives: the next time it may be as long.
final class LeaderSilence {
  private final RatisGroup group;
  private final Patience patience;

  /// Between two of its signs of life, on a quiet machine.
  private final long usualMs;

  private int leader = -1;
  private long term;
  private long silentMs;

  LeaderSilence(RatisGroup group, Patience patience, InternalApiSettings settings) {
    this.group = group;
    this.patience = patience;
    // Ratis lets leaders speak twice in an election time-out.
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
      patience.silent(silentMs - usualMs);
    }
    leader = followed;
    term = now;
    silentMs = silentNowMs;
  }
}
