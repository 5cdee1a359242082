package org.apache.ratis.server.impl;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// Checks whether a majority follows a leader right now. Ratis takes what it has once found out for
/// an answer until something is committed.
public final class LeadCheck {
  private final RaftServerImpl server;
  private final LeaderStateImpl leader;
  private final Map<RaftPeerId, BooleanSupplier> answers = new HashMap<>();

  /// What each log appender implements.
  public interface Asking {
    /// Sends a heartbeat. The result reports whether the follower has accepted this leader in a
    /// request that was sent after this call began.
    BooleanSupplier askFollower();
  }

  private LeadCheck(RaftServerImpl server, LeaderStateImpl leader) {
    this.server = server;
    this.leader = leader;
    leader
        .getLogAppenders()
        .forEach(each -> answers.put(each.getFollowerId(), ((Asking) each).askFollower()));
  }

  /// Asks all followers.
  ///
  /// @return `null` if this member does not lead
  public static @Nullable LeadCheck begin(RaftServer.Division division) {
    var server = (RaftServerImpl) division;
    return server.getRole().getLeaderState().map(own -> new LeadCheck(server, own)).orElse(null);
  }

  /// Whether it still leads, so that it is worth waiting.
  public boolean isOpen() {
    return leader.isRunning();
  }

  /// Whether a majority has accepted what was sent since.
  public boolean isConfirmed() {
    return server
        .getRaftConf()
        .hasMajority(id -> answers.getOrDefault(id, () -> false).getAsBoolean(), server.getId());
  }
}
