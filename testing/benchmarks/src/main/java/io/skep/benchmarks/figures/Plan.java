package io.skep.benchmarks.figures;

import java.nio.file.Path;

/// Where and for how long to measure.
///
/// @param home the checkout, with `bin/skep` and a built jar
/// @param work an empty directory for data and logs
/// @param rounds how often each figure is measured; 1 or more
/// @param seconds the length of a round
/// @param warmUp the seconds of load that each JVM gets before the first round
record Plan(Path home, Path work, int rounds, int seconds, int warmUp) {
  /// The same plan for the build of an earlier release, which `figures` has prepared.
  Plan ofRelease(String commit) {
    return new Plan(Path.of(System.getenv("RELEASES"), commit), work, rounds, seconds, warmUp);
  }

  String skep() {
    return home.resolve("bin/skep").toString();
  }
}
