package io.skep.analysis.replay;

/// A timer that was due for some time before it fired or was canceled.
///
/// @param at the element instance that waited for it
/// @param dueAtMs epoch milliseconds
/// @param untilMs when it fired or was canceled, epoch milliseconds
public record OverdueTimer(Address at, String eventId, long dueAtMs, long untilMs) {}
