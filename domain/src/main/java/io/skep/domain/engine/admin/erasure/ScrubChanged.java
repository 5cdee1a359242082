package io.skep.domain.engine.admin.erasure;

import io.skep.domain.engine.Event;

/// A scrub of older files was requested, or the log after that request was padded.
///
/// @param key always -1
public record ScrubChanged(long key, ErasureMark scrub) implements Event {}
