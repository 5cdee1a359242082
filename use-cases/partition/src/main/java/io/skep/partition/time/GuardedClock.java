package io.skep.partition.time;

import static io.skep.partition.time.ClockVote.agree;

import io.skep.domain.protocol.QueryResult.BrokerTime;
import io.skep.port.out.Clock;
import io.skep.port.out.TrustedClock;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// A broker's clock, protected against jumps of the system clock. It returns the system time as
/// long as that keeps step with the monotonic clock. After a jump, time continues on the monotonic
/// clock until [#check] accepts the jump, so not even the first reading after a jump shows it.
///
/// Times in fields are offsets in milliseconds from the monotonic clock. Thread-safe.
public final class GuardedClock implements TrustedClock {
  /// Clocks that differ by no more than this count as equal.
  static final long TOLERANCE_MS = 5_000;

  /// A jump that a majority of the clocks shows is accepted after this time.
  static final long ACCEPT_MS = 60_000;

  /// Deletions follow a jump forward, or a long downtime, after this time.
  static final long SETTLE_MS = 300_000;

  /// A downtime longer than this may be a wrong clock.
  static final long LONG_DOWNTIME_MS = 3_600_000;

  /// Timers wait this long after a long downtime, in which NTP usually corrects a booted machine.
  static final long TIMER_DELAY_MS = 15_000;

  /// A difference has to last this long to be reported: a resumed VM needs one round of answers.
  private static final long REPORT_MS = 1_500;

  /// Answers of other brokers are this imprecise.
  private static final long NOISE_MS = 1_000;

  private static final long NONE = Long.MIN_VALUE;

  private final Clock machine;
  private volatile long trusted;
  private volatile long settled = NONE;
  private long system;
  private final long atStart;

  /// The latest time that a partition had when this broker began to lead it, epoch milliseconds.
  private long newestLoggedMs;

  // Monotonic milliseconds.
  private long steadySinceMs;
  private long unsettledSinceMs;
  private long differsSinceMs = NONE;
  private volatile long timersFromMs = NONE;

  private boolean isConfirmed;
  private boolean isConfirmedByPeers;
  private volatile boolean isCompared;
  private volatile boolean isOutlier;
  private volatile String problem = "";
  private volatile int retractions;

  /// @param isAlone whether the cluster has no other broker to compare with
  public GuardedClock(Clock machine, boolean isAlone) {
    this.machine = machine;
    steadySinceMs = monotonicMs();
    unsettledSinceMs = steadySinceMs;
    system = machine.nowMs() - steadySinceMs;
    trusted = system;
    atStart = system;
    isCompared = isAlone;
  }

  @Override
  public long nowMs() {
    long expectedMs = monotonicMs() + trusted;
    long systemMs = machine.nowMs();
    return agree(systemMs, expectedMs) ? systemMs : expectedMs;
  }

  @Override
  public long nanoTime() {
    return machine.nanoTime();
  }

  @Override
  public long settledMs() {
    long offset = settled;
    if (offset == NONE) return 0;
    long nowMs = nowMs();
    long settledMs = monotonicMs() + offset;
    return nowMs - settledMs <= TOLERANCE_MS ? nowMs : settledMs;
  }

  long monotonicMs() {
    return Math.floorDiv(machine.nanoTime(), 1_000_000);
  }

  /// What this broker answers when another one asks for its time.
  public synchronized BrokerTime read() {
    return new BrokerTime(machine.nowMs(), nowMs(), isConfirmed);
  }

  /// Decides which time to use from now on. To be called about once a second.
  synchronized void check(ClockVote vote) {
    long atMs = monotonicMs();
    long shown = machine.nowMs() - atMs;
    // The thread was paused between the two readings.
    if (monotonicMs() - atMs > NOISE_MS) return;
    if (!agree(shown, system)) steadySinceMs = atMs;
    system = shown;
    boolean hasMajority = followMajority(vote, atMs);
    if (!hasMajority) followMinority(vote, atMs);
    settle(atMs);
    judge(hasMajority ? null : dissenter(vote), atMs);
    if (vote.brokers() == 1 || !vote.peers().isEmpty()) isCompared = true;
  }

  private boolean followMajority(ClockVote vote, long atMs) {
    boolean hasLasted = atMs - steadySinceMs >= ACCEPT_MS;
    OptionalLong others = vote.ofOthers();
    if (vote.isUsedByMajority(system) || (hasLasted && vote.isShownByMajority(system)))
      moveTo(system, atMs);
    else if (others.isPresent()) adopt(others.getAsLong(), atMs);
    else return false;
    confirm(vote.brokers() > 1);
    return true;
  }

  private void followMinority(ClockVote vote, long atMs) {
    // No partition has used the time yet, so a correction of a clock that started ahead is free.
    boolean isFree = settled == NONE && !isConfirmed && system <= atStart + TOLERANCE_MS;
    if (isFree || agree(system, trusted) || isRetraction(system)) moveTo(system, atMs);
    if (isConfirmed) return;
    OptionalLong confirmed = vote.earliestConfirmed();
    // Of two unconfirmed times the earlier one is the safer: it only delays timers and deletions.
    long time = confirmed.orElse(vote.earliest(trusted));
    if (!agree(time, trusted)) moveTo(time, atMs);
    if (confirmed.isPresent()) confirm(true);
  }

  private void confirm(boolean isByPeers) {
    isConfirmed = true;
    if (!isByPeers || isConfirmedByPeers) return;
    isConfirmedByPeers = true;
    settled = trusted;
    timersFromMs = NONE;
  }

  private void adopt(long time, long atMs) {
    if (Math.abs(time - trusted) > NOISE_MS) moveTo(time, atMs);
  }

  /// Whether a time takes back a jump that has not settled, without going back before it.
  private boolean isRetraction(long time) {
    return !isConfirmedByPeers
        && settled != NONE
        && time < trusted - TOLERANCE_MS
        && time >= settled - TOLERANCE_MS
        && !agree(settled, trusted);
  }

  private synchronized void moveTo(long time, long atMs) {
    if (isRetraction(time)) retractions++;
    if (time > trusted + TOLERANCE_MS) unsettledSinceMs = atMs;
    trusted = time;
  }

  private void settle(long atMs) {
    if (settled == NONE) return;
    if (trusted <= settled + TOLERANCE_MS || atMs - unsettledSinceMs >= SETTLE_MS)
      settled = trusted;
  }

  /// A broker whose time differs, if neither of the two can be shown to be wrong.
  private @Nullable PeerClock dissenter(ClockVote vote) {
    for (PeerClock peer : vote.peers())
      if (peer.isConfirmed() == isConfirmed && !agree(peer.vote(), isConfirmed ? trusted : system))
        return peer;
    return null;
  }

  private void judge(@Nullable PeerClock dissenter, long atMs) {
    boolean differs = !agree(system, trusted);
    if (!differs && dissenter == null) differsSinceMs = NONE;
    else if (differsSinceMs == NONE) differsSinceMs = atMs;
    boolean hasLasted = differsSinceMs != NONE && atMs - differsSinceMs >= REPORT_MS;
    isOutlier = hasLasted && differs;
    if (!hasLasted) problem = "";
    else if (dissenter == null)
      problem =
          "the system clock is %s the time that this broker trusts and continues to use: check the machine's time synchronization"
              .formatted(describe(system - trusted));
    else
      problem =
          "the system clock is %s the time of broker %d, and no majority shows which is right: check the time synchronization of both machines"
              .formatted(describe(system - dissenter.vote()), dissenter.nodeId());
  }

  private static String describe(long differenceMs) {
    return span(differenceMs) + (differenceMs > 0 ? " ahead of" : " behind");
  }

  /// A span for operators, such as `40d 0h 0m 3s`, without its sign.
  public static String span(long ms) {
    Duration span = Duration.ofSeconds(Math.round(Math.abs(ms) / 1_000.0));
    return "%dd %dh %dm %ds"
        .formatted(span.toDays(), span.toHoursPart(), span.toMinutesPart(), span.toSecondsPart());
  }

  /// Checks the time since the start against a partition's, unless other brokers have confirmed it.
  ///
  /// @param lastKnownMs of the partition's last log entry, epoch milliseconds; 0 if it has none
  synchronized void compareWithLog(long lastKnownMs) {
    if (isConfirmedByPeers) return;
    long atMs = monotonicMs();
    if (settled == NONE) settled = trusted;
    // An idle partition says nothing about the downtime if another one has a later entry.
    if (lastKnownMs <= newestLoggedMs) return;
    boolean isFirst = newestLoggedMs == 0;
    newestLoggedMs = lastKnownMs;
    if (!isFirst && timersFromMs == NONE) return;
    long lastKnown = lastKnownMs - atMs;
    if (trusted - lastKnown <= LONG_DOWNTIME_MS || atMs - steadySinceMs >= SETTLE_MS) {
      timersFromMs = NONE;
      settled = trusted;
      return;
    }
    settled = lastKnown;
    if (!isFirst) return;
    timersFromMs = atMs + TIMER_DELAY_MS;
    unsettledSinceMs = atMs;
  }

  /// Whether the time is so long after a log entry's that the clock may be wrong.
  boolean isLongAfter(long lastKnownMs) {
    return lastKnownMs > 0 && nowMs() - lastKnownMs > LONG_DOWNTIME_MS;
  }

  /// Whether the clock has been compared with another broker's since the start, or cannot be.
  boolean isCompared() {
    return isCompared;
  }

  boolean delaysTimers() {
    long fromMs = timersFromMs;
    return fromMs != NONE && monotonicMs() < fromMs;
  }

  /// How often a time that was in use has turned out to be too late.
  int retractions() {
    return retractions;
  }

  /// Whether the system clock differs from the trusted time. Such a broker should not lead.
  public boolean isOutlier() {
    return isOutlier;
  }

  /// What is wrong with the clock, for operators; empty if nothing is.
  public String problem() {
    return problem;
  }

  /// How far the system clock is ahead of the trusted time, milliseconds; negative if it is behind.
  public synchronized long offsetMs() {
    return system - trusted;
  }
}
