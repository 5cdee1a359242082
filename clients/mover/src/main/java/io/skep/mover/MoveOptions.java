package io.skep.mover;

import io.skep.mover.source.Scope;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// How a [Move] is made.
///
/// @param scope by which the source was opened. Models that it does not need are left out
/// @param sourceName replaces the `source` of each instance; `null` to leave it
/// @param journal `null` for none, so that an interrupted run cannot be finished
/// @param table where the keys are written; `null` for nowhere
public record MoveOptions(
    Set<Flag> flags,
    Scope scope,
    @Nullable String sourceName,
    @Nullable Path journal,
    @Nullable Path table) {

  public enum Flag {
    /// Changes nothing on either side.
    DRY_RUN,
    /// Deploys, and leaves instances and messages.
    MODELS_ONLY,
    /// Leaves each instance suspended at the source.
    SUSPEND_SOURCE,
    /// Deletes each instance at the source.
    DELETE_SOURCE,
    /// Leaves each instance suspended here.
    SUSPENDED,
    /// Installs an instance again whose earlier import has ended.
    AGAIN,
    /// Leaves an instance behind if something of it would be lost.
    STRICT,
    /// Installs the other instances of a file although some are refused.
    SKIP_REFUSED,
    /// Has timer start events run here.
    START_TIMERS
  }

  /// All of a source, without a journal or a table.
  public static MoveOptions of(Flag... flags) {
    var all = EnumSet.noneOf(Flag.class);
    all.addAll(List.of(flags));
    return new MoveOptions(all, Scope.ALL, null, null, null);
  }

  public boolean has(Flag flag) {
    return flags.contains(flag);
  }

  public boolean changesSource() {
    return has(Flag.SUSPEND_SOURCE) || has(Flag.DELETE_SOURCE);
  }
}
