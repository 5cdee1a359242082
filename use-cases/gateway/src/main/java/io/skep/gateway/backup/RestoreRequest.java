package io.skep.gateway.backup;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What is to be restored. Times are epoch milliseconds, or [#LATEST].
///
/// @param clusterId `null` to choose the cluster by the backup or the time
/// @param backupId `null` to choose the backup by the times
/// @param fromMs the backup is from this time or earlier; `null` for `toMs`
/// @param toMs `null` to restore only the backup, or the latest moment if none is named
/// @param skippedErasures the names of the erasures that are not applied again
/// @param skipsDamagedHistory whether to leave out missing and damaged history segments
public record RestoreRequest(
    @Nullable String clusterId,
    @Nullable Long backupId,
    @Nullable Long fromMs,
    @Nullable Long toMs,
    List<String> skippedErasures,
    boolean skipsDamagedHistory) {
  /// Stands for the latest moment that was shipped.
  public static final long LATEST = Long.MAX_VALUE;

  /// A request that skips nothing.
  public static RestoreRequest of(@Nullable Long backupId, @Nullable Long toMs) {
    return new RestoreRequest(null, backupId, null, toMs, List.of(), false);
  }

  /// A copy of this request for a given backup, and the time up to which its log is replayed.
  public RestoreRequest from(long otherId, @Nullable Long otherMs) {
    return new RestoreRequest(null, otherId, null, otherMs, skippedErasures, skipsDamagedHistory);
  }

  /// A copy of this request for another time, from which the backup is then chosen.
  public RestoreRequest until(long otherMs) {
    return new RestoreRequest(clusterId, null, null, otherMs, skippedErasures, skipsDamagedHistory);
  }

  RestoreRequest in(String otherId) {
    return new RestoreRequest(
        otherId, backupId, fromMs, toMs, skippedErasures, skipsDamagedHistory);
  }

  RestoreRequest skippingDamagedHistory() {
    return new RestoreRequest(clusterId, backupId, fromMs, toMs, skippedErasures, true);
  }

  /// Whether the request names only a backup, in which case no shipped log is restored.
  boolean isBackupOnly() {
    return backupId != null && toMs == null;
  }

  /// The time to restore to, unless [#isBackupOnly].
  long untilMs() {
    return toMs == null ? LATEST : toMs;
  }

  /// Whether the request asks for anything other than the latest moment in the store.
  public boolean isPinned() {
    return clusterId != null || backupId != null || untilMs() != LATEST;
  }

  /// The options of `skep restore` that ask for this.
  public List<String> options() {
    var options = new ArrayList<String>();
    if (clusterId != null) options.add("--cluster=" + clusterId);
    if (backupId != null) options.add("--backup=" + backupId);
    if (fromMs != null) options.add("--from=" + text(fromMs));
    if (!isBackupOnly()) options.add("--to-time=" + text(untilMs()));
    if (!skippedErasures.isEmpty())
      options.add("--skip-erasure=" + String.join(",", skippedErasures));
    if (skipsDamagedHistory) options.add("--skip-damaged-history");
    return options;
  }

  /// Formats a time for the options of `skep restore`.
  public static String text(long timeMs) {
    return timeMs == LATEST ? "latest" : Instant.ofEpochMilli(timeMs).toString();
  }
}
