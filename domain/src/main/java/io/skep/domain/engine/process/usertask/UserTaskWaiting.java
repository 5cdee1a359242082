package io.skep.domain.engine.process.usertask;

import io.skep.domain.engine.Event;

/// The event that a user task waits for its next listener.
public record UserTaskWaiting(long key, UserTaskTransition transition) implements Event {}
