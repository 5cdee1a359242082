package io.skep.partition.history;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.admin.clock.ClockSetting;
import io.skep.partition.leader.LeaderDuty;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Records how the controlled clock moves while this replica leads. The history has the machine's
/// time, so a move makes only those items older that ended before it. Moves from before the
/// leadership are unknown, and expire nothing.
public final class ClockMoves implements LeaderDuty {
  private static final int MOST_MOVES = 1_000;

  /// More than 1,000 years, and small enough that sums do not overflow.
  private static final long LONGEST_MS = 1L << 45;

  /// `null` while another broker leads.
  private volatile @Nullable ClockSetting setting;

  /// Oldest first. The list is replaced, never changed.
  private volatile List<Move> moves = List.of();

  /// @param atMs the machine's time, epoch milliseconds
  /// @param byMs negative for a move backward
  private record Move(long atMs, long byMs) {}

  @Override
  public synchronized void start(Engine engine) {
    moves = List.of();
    setting = engine.state().clock();
  }

  @Override
  public synchronized void stop() {
    setting = null;
  }

  /// Called with the engine's lock held, after a command has run.
  public void turn(Engine engine) {
    ClockSetting known = setting;
    if (known != null && !known.equals(engine.state().clock())) record(engine);
  }

  private synchronized void record(Engine engine) {
    ClockSetting before = setting;
    if (before == null) return;
    ClockSetting after = engine.state().clock();
    long atMs = engine.nowMs();
    var next = new ArrayList<>(moves);
    if (next.size() == MOST_MOVES) next.removeFirst();
    next.add(new Move(atMs, Math.clamp(after.at(atMs) - before.at(atMs), -LONGEST_MS, LONGEST_MS)));
    moves = next;
    setting = after;
  }

  /// Maps a period in milliseconds to the time before which all items are older than that period.
  /// An item's age is its real age plus the later moves, and never less than its real age.
  ///
  /// @param nowMs the machine's time, epoch milliseconds
  public LongUnaryOperator cutoffAt(long nowMs) {
    List<Move> known = moves;
    return periodMs -> {
      long realMs = nowMs - periodMs;
      if (periodMs > LONGEST_MS) return realMs;
      long cutoffMs = realMs;
      long laterMs = known.stream().mapToLong(Move::byMs).sum();
      for (Move move : known) {
        if (realMs + laterMs < move.atMs) return Math.max(cutoffMs, realMs + laterMs);
        cutoffMs = Math.max(cutoffMs, move.atMs);
        laterMs -= move.byMs;
      }
      return cutoffMs;
    };
  }
}
