package io.skep.benchmarks.figures;

/// How much a broker holds.
///
/// @param waiting instances that wait at a service task
/// @param ended instances in the history
/// @param definitions deployed processes
record Size(long waiting, long ended, long definitions) {
  Size tenth() {
    return new Size(waiting / 10, ended / 10, definitions / 10);
  }
}
