package io.skep.domain.engine.process.queue;

/// Keeps a process from growing while the heap is short. At the limit, its instances enter no
/// further element, and its start timers and timer cycles wait. Each element that ends makes room
/// for another one.
///
/// @param maxElements the limit of its [active elements][ProcessLoad#elements] on the partition
/// @param sinceMs when the leader decided it, epoch milliseconds
public record Hold(ProcessName process, long maxElements, long sinceMs) {}
