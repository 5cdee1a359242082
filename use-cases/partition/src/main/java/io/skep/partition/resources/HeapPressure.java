package io.skep.partition.resources;

/// How full a broker's heap is, in ascending order.
public enum HeapPressure {
  NORMAL,

  /// Fast growth from postponed steps and timers is slowed down, so that eviction can keep up.
  TIGHT,

  /// The process that grows fastest is held. Without such a process, no instance is created.
  SHORT,

  /// Every process that grows is held, and no instance is created.
  FULL
}
