package io.skep.domain.engine.process.queue;

/// Keeps a process from growing while the heap is short. At the limit, its instances enter no
/// further element, and its start timers and timer cycles wait. Each element that ends makes room
/// for another one.
///
/// @param maxElements the limit of its [active elements][ProcessLoad#elements] on the partition
/// @param sinceMs when the leader decided it, epoch milliseconds
public record Hold(ProcessName process, long maxElements, long sinceMs) {
  /// Whether the process is at its limit. Sub-processes end only after the elements within them
  /// have run. If they fill the limit and little else can end, it may grow to twice the limit.
  boolean isReachedBy(ProcessLoad load) {
    return load.elements() >= maxElements
        && (load.waits() * 10 >= maxElements || isDoubledBy(load));
  }

  boolean isDoubledBy(ProcessLoad load) {
    return load.elements() / 2 >= maxElements;
  }
}
