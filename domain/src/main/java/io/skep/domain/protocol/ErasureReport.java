package io.skep.domain.protocol;

import java.util.List;

/// A replica's progress with the last erasure that it knows of.
///
/// @param position of the erasure's record; of two replicas the one with the lower is behind
/// @param atMs when it was ordered, epoch milliseconds
/// @param left what may still have erased values, in words for operators; empty if nothing has
/// @param doneAtMs since when nothing is known to be left, epoch milliseconds; 0 while something is
public record ErasureReport(long position, long atMs, List<String> left, long doneAtMs) {}
