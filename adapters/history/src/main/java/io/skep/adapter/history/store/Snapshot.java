package io.skep.adapter.history.store;

import io.skep.adapter.history.store.pack.EncodedBlock;
import io.skep.adapter.history.store.run.Runs;
import java.util.List;

/// What the writer holds in memory beyond a state of the live file, so that searches need no write.
///
/// @param generation the [Progress#GENERATION] of that state
/// @param position as [Progress#POSITION]
/// @param timeMs as [Progress#TIME]
/// @param runs in files and in memory
/// @param blocks those that are not in the live file yet
public record Snapshot(
    long generation, long position, long timeMs, Runs runs, List<EncodedBlock> blocks) {}
