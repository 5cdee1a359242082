package io.skep.bootstrap.training;

import io.skep.domain.expression.ProcessReader;

/// Reads a model once the broker serves. The parsers take half a second for their first model, and
/// that would be on a partition's thread, which everything else waits for. Then gives back the
/// memory that starting took.
public final class WarmUp {
  /// Bytes. Measured: a start without state leaves 45 MB on the heap, 30 of them garbage, and
  /// collecting takes 45 ms. It takes longer with a state that was read, which would then stand.
  private static final long SMALL_HEAP = 64 << 20;

  private final ProcessReader reader;
  private final boolean alone;

  /// @param alone whether no other broker waits for a sign of life of this one. On a busy machine a
  ///   full collection takes seconds, and the others would elect another leader.
  public WarmUp(ProcessReader reader, boolean alone) {
    this.reader = reader;
    this.alone = alone;
  }

  /// Begins, and does not wait for the end. If it fails, the first deployment is as slow as it
  /// would have been.
  public void start() {
    Thread.ofPlatform()
        .daemon()
        .name("warm-up")
        // Where the system heeds it, clients come first.
        .priority(Thread.MIN_PRIORITY)
        .start(this::run);
  }

  private void run() {
    reader.read(SmallModel.NAME, SmallModel.content());
    if (alone) giveBack();
  }

  /// What the start has used once: the heap shrinks to what is live, and 12 MB less are resident.
  /// By itself the collector would not look until there was something to do.
  private static void giveBack() {
    Runtime runtime = Runtime.getRuntime();
    if (runtime.totalMemory() - runtime.freeMemory() < SMALL_HEAP) System.gc();
  }
}
