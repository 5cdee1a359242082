package io.skep.domain.engine.process.usertask;

import io.skep.domain.json.JsonObject;

/// What somebody has entered to complete a task. Only the history keeps it.
///
/// @param username who it was; empty if that is not known
public record TaskEntry(String username, JsonObject variables) {}
