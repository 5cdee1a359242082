package io.skep.domain.engine.process.queue;

/// An operator's pause of a process: nothing of it starts or advances until it is resumed.
///
/// @param sinceMs epoch milliseconds
public record Pause(ProcessName process, long sinceMs) {}
