package io.skep.port.in.backup;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The schedule and retention of automatic backups.
///
/// @param nodeId of this broker
/// @param cycle in the format of [io.skep.domain.engine.process.timer.TimerSchedule#cycle]; empty
///   if no backups are scheduled
/// @param keep how many restorable backups are kept, 1 or more; 0 for all
/// @param window how long backups are kept; `null` for no limit
/// @param shipping how often leaders ship their logs; `null` unless backups are continuous
/// @param checkInterval how often stored files are read and checked; zero for never
/// @param countsAutomaticApart whether `keep` applies to requested and automatic backups separately
public record BackupPlan(
    int nodeId,
    String cycle,
    int keep,
    @Nullable Duration window,
    @Nullable Duration shipping,
    Duration checkInterval,
    boolean countsAutomaticApart) {

  /// Creates a plan that never checks stored files.
  public BackupPlan(
      int nodeId, String cycle, int keep, @Nullable Duration window, @Nullable Duration shipping) {
    this(nodeId, cycle, keep, window, shipping, Duration.ZERO, false);
  }

  /// Whether no backups are taken or deleted.
  public boolean isEmpty() {
    return cycle.isEmpty() && !forgets();
  }

  /// Whether old backups are deleted.
  public boolean forgets() {
    return keep > 0 || window != null;
  }
}
