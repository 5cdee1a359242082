package io.skep.domain.engine.process.usertask;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.json.JsonObject;

/// The draft of a task was saved or deleted.
///
/// @param key the key of the draft
/// @param place the place of the task's element instance
/// @param variables empty if the draft was deleted
public record TaskDraftSaved(long key, Place place, JsonObject variables) implements Event {}
