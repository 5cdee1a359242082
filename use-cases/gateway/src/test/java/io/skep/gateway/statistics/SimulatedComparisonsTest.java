package io.skep.gateway.statistics;

import static io.skep.gateway.statistics.ComparedHistory.NEVER;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.port.in.rollout.VersionComparisons.Measure;
import io.skep.port.in.rollout.VersionComparisons.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// How often the comparison is right about simulated rollouts with outages and changing shares. The
/// seeds are fixed, because a rate in 100 runs varies by chance. `-Druns=N` measures it better.
class SimulatedComparisonsTest {
  private static final int RUNS = Integer.getInteger("runs", 100);
  private static final long HOUR_MS = 3_600_000;
  private static final double[] SHARES = {0.05, 0.1, 0.25, 0.5, 0.9};
  private static final Set<Verdict> DIFFERENCES =
      Set.of(Verdict.WORSE, Verdict.BETTER, Verdict.DIFFERENT);

  enum Fault {
    NONE,
    /// A third of the instances that reach the task get an incident.
    FAILS,
    /// No instance gets past the task.
    STALLS,
    /// Half of the instances do not get past the task.
    STALLS_OFTEN,
    THREE_TIMES_AS_LONG
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldRarelyFindADifferenceBetweenEqualVersions(boolean knowsChanges) {
    List<Long> wrong =
        seedsWhere(
            seed ->
                new Traffic(seed, Fault.NONE)
                    .compare(knowsChanges).stream()
                        .anyMatch(measure -> DIFFERENCES.contains(measure.verdict())));

    System.out.printf(
        "Equal versions, changes known: %s: %d of %d%n", knowsChanges, wrong.size(), RUNS);
    assertTrue(wrong.size() < RUNS * 0.02, "a verdict with the seeds " + wrong);
  }

  @ParameterizedTest
  @EnumSource(value = Fault.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void shouldFindAFaultyVersion(Fault fault) {
    List<Long> missed =
        seedsWhere(
            seed ->
                Verdicts.overall(new Traffic(seed, fault).compare(seed % 2 == 0)) != Verdict.WORSE);

    System.out.printf("%s: found in %d of %d%n", fault, RUNS - missed.size(), RUNS);
    assertTrue(missed.size() <= RUNS * 0.05, "missed with the seeds " + missed);
  }

  private static List<Long> seedsWhere(LongPredicate test) {
    return LongStream.rangeClosed(1, RUNS).filter(test).boxed().toList();
  }

  /// An outage of the task's worker. Its jobs either fail and are retried afterward, or wait.
  private record Outage(long fromMs, long untilMs, boolean fails) {}

  /// One hour of a process that waits, runs a task, and has two end events. It has 800 to 1,600
  /// instances, two to four shares, and one or two outages of 2 to 10 minutes.
  private static final class Traffic {
    private final SplittableRandom random;
    private final Fault fault;
    private final ComparedHistory history = new ComparedHistory(HOUR_MS);
    private final TreeMap<Long, Double> shares = new TreeMap<>();
    private final List<Outage> outages = new ArrayList<>();
    private final double stepMs;
    private final double incidentRate;
    private final double cancelRate;

    Traffic(long seed, Fault fault) {
      random = new SplittableRandom(seed);
      this.fault = fault;
      stepMs = 1_000 * Math.pow(200, random.nextDouble());
      incidentRate = random.nextDouble(0.03);
      cancelRate = random.nextDouble(0.05);
      int periods = random.nextInt(2, 5);
      for (int i = 0; i < periods; i++) {
        long atMs = i == 0 ? 0 : (long) ((i + random.nextDouble(-0.3, 0.3)) * HOUR_MS / periods);
        shares.put(atMs, SHARES[random.nextInt(SHARES.length)]);
      }
      for (int left = random.nextInt(1, 3); left > 0; left--) outages.add(outage());
      for (int left = random.nextInt(800, 1_600); left > 0; left--) run(random.nextLong(HOUR_MS));
    }

    /// Half of the outages begin or end with a change of the share, which is the hardest case.
    private Outage outage() {
      long lengthMs = random.nextLong(HOUR_MS / 30, HOUR_MS / 6);
      long changeMs = List.copyOf(shares.keySet()).get(random.nextInt(1, shares.size()));
      long fromMs =
          random.nextBoolean()
              ? random.nextLong(HOUR_MS)
              : changeMs - (random.nextBoolean() ? lengthMs : 0);
      return new Outage(fromMs, fromMs + lengthMs, random.nextInt(3) > 0);
    }

    private void run(long startMs) {
      boolean isCandidate = random.nextDouble() < shares.floorEntry(startMs).getValue();
      Fault own = isCandidate ? fault : Fault.NONE;
      var instance = history.start(isCandidate ? 2 : 1, startMs);
      long atMs = startMs + step(own);
      if (random.nextDouble() < cancelRate) {
        instance.cancel(atMs);
        return;
      }
      instance.reach("pay", atMs);
      for (Outage outage : outages) {
        if (atMs < outage.fromMs() || atMs >= outage.untilMs()) continue;
        if (outage.fails()) instance.fail("pay", atMs);
        atMs = outage.untilMs();
      }
      if (own == Fault.STALLS || (own == Fault.STALLS_OFTEN && random.nextBoolean())) atMs = NEVER;
      if (random.nextDouble() < (own == Fault.FAILS ? 1 / 3.0 : incidentRate)) {
        instance.fail("pay", atMs);
        atMs += random.nextLong(HOUR_MS / 4);
      }
      instance.complete(random.nextInt(5) == 0 ? "rejected" : "paid", atMs + step(own));
    }

    /// Log-normal, so that one step in twenty takes more than three times the median.
    private long step(Fault own) {
      double ms = stepMs * Math.exp(0.7 * random.nextGaussian());
      return (long) (own == Fault.THREE_TIMES_AS_LONG ? 3 * ms : ms);
    }

    List<Measure> compare(boolean knowsChanges) {
      List<Long> changes = List.copyOf(shares.tailMap(1L).keySet());
      return history.compare(0, knowsChanges ? changes : null).measures();
    }
  }
}
