package io.skep.benchmarks;

import static java.util.Locale.ROOT;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/// Runs each benchmark for a few seconds and compares it with a stored baseline. What it measures
/// is rough; it is there to notice what has become worse by far. Others may use the machine, too:
/// rates are compared by what [MachineBenchmark] came to beside them, and what seems worse is
/// measured again after a longer warm-up.
public final class BaselineCheck {
  /// Seconds of warm-up in each attempt. On two slow cores, compiling the engine takes up to 13.
  private static final int[] WARM_UPS_S = {3, 15, 30};

  private static final int MEASURED_S = 2;

  private BaselineCheck() {}

  /// @param arguments the file of the baseline, and `--update` to write it anew
  public static void main(String[] arguments) throws RunnerException, IOException {
    var file = Path.of(arguments[0]);
    if (arguments.length > 1 && arguments[1].equals("--update")) {
      Measured.write(file, best());
      System.out.println("Wrote " + file);
      return;
    }
    Map<String, Measured> baseline = Measured.read(file);
    // The reference runs no code of Skep, so only its rate is of use.
    double machinePerSecond = baseline.remove(MachineBenchmark.NAME).perSecond();
    if (!holds(baseline, compare(baseline, machinePerSecond))) System.exit(1);
  }

  private static Map<String, Measured> best() throws RunnerException {
    var best = new TreeMap<String, Measured>();
    for (int warmUpS : WARM_UPS_S)
      measure(Set.of(""), warmUpS).forEach((name, it) -> best.merge(name, it, Measured::or));
    return best;
  }

  private static Map<String, Measured> compare(
      Map<String, Measured> baseline, double machinePerSecond) throws RunnerException {
    var measured = new TreeMap<String, Measured>();
    Set<String> rest = Set.of("");
    for (int i = 0; i < WARM_UPS_S.length && !rest.isEmpty(); i++) {
      Map<String, Measured> found = measure(rest, WARM_UPS_S[i]);
      double speed = found.remove(MachineBenchmark.NAME).perSecond() / machinePerSecond;
      System.out.printf(ROOT, "The machine is %.2f times as fast as for the baseline%n", speed);
      found.forEach((name, it) -> measured.merge(name, it.atSpeed(speed), Measured::or));
      rest = worse(baseline, measured);
    }
    return measured;
  }

  private static Set<String> worse(Map<String, Measured> baseline, Map<String, Measured> measured) {
    var worse = new TreeSet<>(measured.keySet());
    worse.removeIf(
        name ->
            !baseline.containsKey(name)
                || measured.get(name).worseThan(baseline.get(name)).isEmpty());
    return worse;
  }

  /// @param names how names of benchmarks begin, besides that of the machine
  private static Map<String, Measured> measure(Set<String> names, int warmUpS)
      throws RunnerException {
    var options =
        new OptionsBuilder()
            .include(include(names))
            .mode(Mode.Throughput)
            .timeUnit(TimeUnit.SECONDS)
            .forks(1)
            .warmupIterations(warmUpS)
            .warmupTime(TimeValue.seconds(1))
            .measurementIterations(MEASURED_S)
            .measurementTime(TimeValue.seconds(1))
            .addProfiler(GCProfiler.class)
            .shouldFailOnError(true)
            .verbosity(VerboseMode.SILENT)
            .build();
    var measured = new TreeMap<String, Measured>();
    for (RunResult run : new Runner(options).run()) {
      String name = run.getParams().getBenchmark().replace("io.skep.benchmarks.", "");
      measured.put(name, new Measured(run.getPrimaryResult().getScore(), bytes(run)));
    }
    return measured;
  }

  private static String include(Set<String> names) {
    return names.stream()
        .map(Pattern::quote)
        .collect(
            Collectors.joining(
                "|",
                "^io\\.skep\\.benchmarks\\.(?:" + Pattern.quote(MachineBenchmark.NAME) + "|",
                ")"));
  }

  // JMH's signature has the raw type.
  @SuppressWarnings("rawtypes")
  private static double bytes(RunResult run) {
    return run.getSecondaryResults().entrySet().stream()
        .filter(result -> result.getKey().endsWith("gc.alloc.rate.norm"))
        .mapToDouble(result -> result.getValue().getScore())
        .findFirst()
        .orElseThrow();
  }

  private static boolean holds(Map<String, Measured> baseline, Map<String, Measured> measured) {
    boolean holds = true;
    var names = new TreeSet<>(baseline.keySet());
    names.addAll(measured.keySet());
    System.out.println(
        "benchmark, operations a second at the speed of the baseline (baseline), bytes allocated (baseline)");
    for (String name : names) {
      Measured was = baseline.get(name);
      Measured is = measured.get(name);
      if (was == null || is == null) {
        System.out.printf(
            ROOT,
            "  %s: it is %s. Update the baseline%n",
            name,
            was == null ? "new" : "gone, but in the baseline");
        holds = false;
        continue;
      }
      System.out.printf(
          ROOT,
          "  %-34s %,14.0f (%,14.0f) %,8.0f (%,8.0f)%s%n",
          name,
          is.perSecond(),
          was.perSecond(),
          is.bytes(),
          was.bytes(),
          is.isMuchBetterThan(was) ? "  better: update the baseline" : "");
      for (String worse : is.worseThan(was)) {
        System.out.println("    worse: " + worse);
        holds = false;
      }
    }
    return holds;
  }
}
