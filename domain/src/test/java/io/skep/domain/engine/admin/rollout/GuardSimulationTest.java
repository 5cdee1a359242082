package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.admin.rollout.Releases.ID;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs rollouts with a guard of 10 % on three partitions, under random traffic, outages and
/// changes of the share. `-Dseed=` and `-Druns=` select other runs.
class GuardSimulationTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int RUNS = Integer.getInteger("runs", 100);

  private static final int PARTITIONS = 3;
  private static final int STEP_MS = 3_000;
  private static final int STEPS_WITH_STARTS = 200;
  private static final int STEPS = 300;
  private static final int[] SHARES = {100, 500, 1_000, 2_500, 5_000, 7_500, 9_000, 9_500};

  /// What the candidate does at its second task, which comes after a timer.
  enum Fault {
    NONE,
    /// 40 to 100 % of its jobs fail.
    FAILS,
    /// It has a job type without a worker.
    NO_WORKER,
    /// The worker never finishes 50 to 100 % of its jobs.
    HANGS
  }

  /// What both versions suffer for a time.
  enum Outage {
    FIRST_TASK_FAILS,
    SECOND_TASK_FAILS,
    WORKERS_ARE_DOWN,
    PARTITION_1_IS_UNREACHABLE
  }

  @Test
  void shouldStopAnEqualVersionInFewerThan2Of100Runs() {
    List<Long> stopped = simulate(Fault.NONE);

    assertTrue(stopped.size() * 100 < 2 * RUNS, () -> "stopped with the seeds " + stopped);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void shouldStopAFaultyVersionInAtLeast95Of100Runs(Fault fault) {
    List<Long> stopped = simulate(fault);

    assertTrue(stopped.size() * 100 >= 95 * RUNS, () -> "stopped only with the seeds " + stopped);
  }

  /// Returns the seeds of the runs in which the guard has stopped the candidate.
  private static List<Long> simulate(Fault fault) {
    var stopped = new ArrayList<Long>();
    var instances = new ArrayList<Long>();
    for (long seed = SEED; seed < SEED + RUNS; seed++) {
      Rollout.GuardStop stop = new Run(fault, new SplittableRandom(seed)).play();
      if (stop == null) continue;
      if (fault == Fault.NONE) System.out.printf("seed %d: %s%n", seed, stop.finding().describe());
      stopped.add(seed);
      instances.add(stop.figures().instances());
    }
    instances.sort(null);
    System.out.printf(
        "%s: stopped in %d of %d runs, after a median of %d instances%n",
        fault, stopped.size(), RUNS, stopped.isEmpty() ? 0 : instances.get(instances.size() / 2));
    return stopped;
  }

  private static ModelBuilder order(String secondType) {
    return ModelBuilder.process(ID)
        .start("start")
        .task("reserve")
        .waitFor("wait", Events.after("PT30S"))
        .task("charge")
        .type(secondType)
        .end("end");
  }

  /// @param severity the share of the jobs that fail
  private record Window(Outage outage, int fromStep, int toStep, double severity) {}

  private static final class Run {
    private final PlainEngines engines = new PlainEngines(PARTITIONS);
    private final List<Window> windows = new ArrayList<>();
    private final Fault fault;
    private final SplittableRandom random;
    private final double faultShare;
    private final double usualFailures;
    private final boolean hasBusinessIds;

    /// Whether partition 1 answers so late that each partition also judges its own counts.
    private final boolean isMailSlow;

    private int step;

    Run(Fault fault, SplittableRandom random) {
      this.fault = fault;
      this.random = random;
      faultShare = random.nextDouble(fault == Fault.FAILS ? 0.4 : 0.5, 1);
      usualFailures = random.nextBoolean() ? 0 : random.nextDouble(0.15);
      hasBusinessIds = random.nextBoolean();
      isMailSlow = random.nextBoolean();
      for (int left = random.nextInt(1, 5); left > 0; left--) {
        int from = random.nextInt(-10, STEPS_WITH_STARTS);
        Outage outage = List.of(Outage.values()).get(random.nextInt(Outage.values().length));
        double severity = random.nextBoolean() ? 1 : random.nextDouble(0.2, 1);
        windows.add(new Window(outage, from, from + random.nextInt(5, 50), severity));
      }
    }

    /// Returns `null` if the rollout still runs at the end.
    Rollout.GuardStop play() {
      engines.deploy(false, order("charge"));
      engines.deploy(true, order(fault == Fault.NO_WORKER ? "chrage" : "charge"));
      engines.run(1, Releases.guarded(anyShare(), 1_000, 20));
      engines.deliver();
      int halfAtStep = random.nextInt(60, 140);
      for (; step < STEPS && stop() == null; step++) {
        // A time with a share of 50 % ensures that the candidate gets enough instances.
        if (step == halfAtStep) engines.run(1, Releases.rollOut(5_000));
        else if ((step < halfAtStep || step > halfAtStep + 50) && random.nextInt(40) == 0)
          engines.run(1, Releases.rollOut(anyShare()));
        if (step < STEPS_WITH_STARTS) for (int left = random.nextInt(7); left > 0; left--) start();
        if (!isMailSlow) deliver();
        engines.pass(STEP_MS);
        if (severityOf(Outage.WORKERS_ARE_DOWN) == 0)
          for (int id = 1; id <= PARTITIONS; id++) {
            work(id, "reserve", Outage.FIRST_TASK_FAILS);
            work(id, "charge", Outage.SECOND_TASK_FAILS);
          }
        deliver();
      }
      return stop();
    }

    private Rollout.GuardStop stop() {
      return Rollouts.of(engines.state(1)).process(ID, TENANT).rollout().stop();
    }

    private void deliver() {
      if (severityOf(Outage.PARTITION_1_IS_UNREACHABLE) == 0) engines.deliver();
    }

    private int anyShare() {
      return SHARES[random.nextInt(SHARES.length)];
    }

    private void start() {
      engines.run(
          random.nextInt(PARTITIONS) + 1,
          hasBusinessIds
              ? Releases.withBusinessId("order-" + random.nextLong())
              : createCommand(ID, "{}"));
    }

    private double severityOf(Outage outage) {
      for (Window each : windows)
        if (each.outage == outage && each.fromStep <= step && step < each.toStep)
          return each.severity;
      return 0;
    }

    private void work(int partitionId, String type, Outage outage) {
      if (!engines.state(partitionId).jobs().hasActivatable(type)) return;
      var poll =
          new ActivateJobs(type, "worker", 86_400_000, 100, List.of(), List.of(TENANT), 4_000_000);
      for (ActivatedJob job : ((Answer.JobsActivated) engines.run(partitionId, poll)).jobs()) {
        boolean isHit =
            type.equals("charge")
                && job.processDefinitionVersion() == 2
                && random.nextDouble() < faultShare;
        if (isHit && fault == Fault.HANGS) continue;
        boolean fails =
            (isHit && fault == Fault.FAILS)
                || random.nextDouble() < Math.max(usualFailures, severityOf(outage));
        engines.run(
            partitionId,
            fails
                ? new FailJob(job.key(), 0, 0, "", JsonObject.empty())
                : new CompleteJob(job.key(), JsonObject.empty(), null, "", ""));
      }
    }
  }
}
