package io.skep.domain.engine.process.usertask;

import io.skep.domain.json.JsonObject;

/// The variables that a user has submitted to complete a task. Only the history stores them.
///
/// @param username the user; empty if unknown
public record TaskEntry(String username, JsonObject variables) {}
