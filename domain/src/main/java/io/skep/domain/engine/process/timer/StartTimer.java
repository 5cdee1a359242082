package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.process.deployment.ProcessDefinition;

/// The timer of a timer start event, which starts instances of the newest version of a process.
///
/// @param start the timer's schedule; its element is the start event
/// @param isPaused whether the timer is kept from firing
public record StartTimer(
    long key, ProcessDefinition definition, Timer.Start start, boolean isPaused) {}
