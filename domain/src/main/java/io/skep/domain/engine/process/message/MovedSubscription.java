package io.skep.domain.engine.process.message;

import io.skep.domain.json.JsonObject;
import org.jspecify.annotations.NullMarked;

/// A [MessageSubscription] on its way to the new owner of its slot, without its queue.
///
/// @param key under which it was created, and which its records keep
/// @param messageKey as in [MessageSubscription#messageKey]
/// @param variables of the message in transit; empty if there is none
@NullMarked
public record MovedSubscription(
    long key,
    Waiting waiting,
    long messageKey,
    JsonObject variables,
    boolean isNarrowed,
    boolean closing) {}
