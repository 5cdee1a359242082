package io.skep.domain.engine.trace;

import io.skep.domain.engine.Event;
import org.jspecify.annotations.Nullable;

/// Instances that start from now on are sampled so.
///
/// @param key always -1
/// @param sampling `null` if tracing is off
public record TracingConfigured(long key, @Nullable Sampling sampling) implements Event {}
