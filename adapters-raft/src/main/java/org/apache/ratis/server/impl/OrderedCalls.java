package org.apache.ratis.server.impl;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.function.CheckedSupplier;

/// Runs the calls that can change a member's term, vote or log one at a time, and never beside the
/// member's own election.
///
/// Ratis releases the server's lock between checking a leader's term and appending its entries
/// (RATIS-2644), and its election thread changes term and vote without that lock (RATIS-2761).
public final class OrderedCalls {
  private final RaftServerImpl server;
  private final ServerState state;

  /// Taken before the server's lock. Ratis' own threads never take it, so its holder can wait for
  /// them.
  private final ReentrantLock turn = new ReentrantLock();

  /// Creates the order of one group.
  public OrderedCalls(RaftServer.Division division) {
    server = (RaftServerImpl) division;
    state = server.getState();
  }

  /// Whether a call is running. The member must not pass a pre-vote meanwhile, because it would
  /// then raise its term.
  public boolean isBusy() {
    return turn.isLocked();
  }

  /// Runs a leader's call on a follower whose term is stored, entirely under the server's lock.
  ///
  /// @param term the leader's, at least that of this member when the call arrived
  /// @throws IOException if the member's term cannot be stored (RATIS-2645), or from the call
  public <R> R fromLeader(long term, CheckedSupplier<R, IOException> call) throws IOException {
    turn.lock();
    try {
      while (true) {
        CompletableFuture<Void> formerRole;
        synchronized (server) {
          if (server.getInfo().isFollower()) {
            // Writes only after a failure, which Ratis forgets.
            state.persistMetadata();
            return call.get();
          }
          long own = state.getCurrentTerm();
          boolean isRefused = term < own || (term == own && server.getInfo().isLeader());
          if (isRefused) return call.get();
          formerRole = becomeFollower();
        }
        formerRole.join();
      }
    } finally {
      turn.unlock();
    }
  }

  /// Runs a request for a vote, other than a pre-vote, while this member is in no election. Ratis
  /// waits for its follower thread in that call, so the server's lock cannot be held.
  public <R> R fromCandidate(RaftPeerId candidate, long term, CheckedSupplier<R, IOException> call)
      throws IOException {
    // A rival in the same term must not end this member's election.
    if (isDecided(candidate, term)) return call.get();
    turn.lock();
    try {
      CompletableFuture<Void> election = CompletableFuture.completedFuture(null);
      synchronized (server) {
        if (server.getInfo().isCandidate() && !isDecided(candidate, term))
          election = becomeFollower();
      }
      election.join();
      return call.get();
    } finally {
      turn.unlock();
    }
  }

  /// Runs a call that starts an election without a pre-vote.
  public <R> R startingElection(CheckedSupplier<R, IOException> call) throws IOException {
    turn.lock();
    try {
      return call.get();
    } finally {
      turn.unlock();
    }
  }

  /// Whether Ratis will refuse the vote and change nothing, whenever it runs the request.
  private boolean isDecided(RaftPeerId candidate, long term) {
    synchronized (server) {
      long own = state.getCurrentTerm();
      RaftPeerId vote = state.getVotedFor();
      return term < own || (term == own && vote != null && !vote.equals(candidate));
    }
  }

  /// Keeps the term. The result completes when the threads of the former role have ended, for which
  /// they need the server's lock.
  private CompletableFuture<Void> becomeFollower() throws IOException {
    return server.changeToFollowerAndPersistMetadata(0, false, "a call of another member");
  }
}
