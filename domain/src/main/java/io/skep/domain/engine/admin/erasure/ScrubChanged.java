package io.skep.domain.engine.admin.erasure;

import io.skep.domain.engine.Event;

/// A scrub was ordered, or the log behind it was padded.
///
/// @param key always -1
public record ScrubChanged(long key, ErasureMark scrub) implements Event {}
