package io.skep.domain.engine.batch;

/// One item of a batch operation.
///
/// @param key the process instance's, the incident's or the job's; for decisions the number that
///   the history has for one, which is on the same partition
/// @param processInstanceKey says on which partition it is; for decisions that no process has asked
///   for the same as `key`
public record BatchItem(long key, long processInstanceKey) {}
