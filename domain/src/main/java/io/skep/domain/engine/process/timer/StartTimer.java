package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.process.deployment.ProcessDefinition;

/// A timer that makes instances of the newest version of a process.
///
/// @param start what it is set to; its element is the start event
/// @param isPaused whether it does not become due
public record StartTimer(
    long key, ProcessDefinition definition, Timer.Start start, boolean isPaused) {}
