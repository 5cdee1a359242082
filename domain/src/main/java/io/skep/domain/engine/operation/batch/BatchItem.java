package io.skep.domain.engine.operation.batch;

/// One item of a batch operation.
///
/// @param key the process instance's, the incident's, the job's or the timer's; for decisions the
///   number that the history has for one, which is on the same partition
/// @param processInstanceKey says on which partition it is; for decisions that no process has asked
///   for, and for start timers, the same as `key`
public record BatchItem(long key, long processInstanceKey) {}
