package io.skep.domain.engine.process.usertask;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.json.JsonObject;

/// The draft of a task is another one, or is gone.
///
/// @param key of the draft
/// @param place of the task's element instance
/// @param variables empty if it is gone
public record TaskDraftSaved(long key, Place place, JsonObject variables) implements Event {}
