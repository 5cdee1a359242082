package io.skep.adapter.config.keys;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.ValueType;
import java.util.List;

/// Keys for a restore at startup.
public final class RestoreKeys {
  private static final String PREFIX = "skep.broker.restore.";

  /// What a cluster with empty disks does if the store has backups.
  public enum Mode {
    EMPTY,
    WAIT,
    RESTORE
  }

  public static final Key<String> MODE =
      Key.optional(
          PREFIX + "mode",
          ValueType.choice("EMPTY", "WAIT", "RESTORE"),
          "WAIT if there is a backup store",
          "What the cluster does [when all disks are empty](../operate/backups.md#when-all-disks-are-empty)"
              + " and the store has backups: start empty and report it, wait for you, or restore and then serve");

  public static final Key<String> TO_TIME =
      Key.optional(
          PREFIX + "toTime",
          ValueType.name(),
          "the latest moment",
          "Time to which mode RESTORE restores, like `--to-time` of `skep restore`");

  public static final Key<String> BACKUP_ID =
      Key.optional(
          PREFIX + "backupId",
          ValueType.name(),
          "the newest backup before the time",
          "Backup that mode RESTORE restores, like `--backup`");

  public static final Key<String> CLUSTER_ID =
      Key.optional(
          PREFIX + "clusterId",
          ValueType.name(),
          "the only current cluster in the store",
          "Cluster whose backups mode RESTORE uses, like `--cluster`");

  public static final Key<List<String>> SKIP_ERASURES =
      Key.optional(
          PREFIX + "skipErasures",
          ValueType.names(),
          "none",
          "Erasures that mode RESTORE does not apply again, like `--skip-erasure`");

  public static final Key<Boolean> SKIP_DAMAGED_HISTORY =
      Key.of(
          PREFIX + "skipDamagedHistory",
          ValueType.bool(),
          "false",
          "Whether mode RESTORE leaves out damaged history, like `--skip-damaged-history`");

  public static final Key<List<String>> DISCARD =
      Key.optional(
          PREFIX + "discard",
          ValueType.names(),
          "none",
          "IDs of restored clusters whose later data you give up. Mode RESTORE needs them to restore"
              + " a cluster that they have replaced, so that a forgotten `toTime` loses nothing");

  public static final List<Key<?>> ALL =
      List.of(MODE, TO_TIME, BACKUP_ID, CLUSTER_ID, SKIP_ERASURES, SKIP_DAMAGED_HISTORY, DISCARD);

  private RestoreKeys() {}

  public static Mode mode(Configuration configuration) {
    return Mode.valueOf(configuration.of(MODE, canRestore(configuration) ? "WAIT" : "EMPTY"));
  }

  private static boolean canRestore(Configuration configuration) {
    return !configuration.of(BackupKeys.STORE).equals("NONE")
        && !configuration.of(BrokerKeys.IN_MEMORY);
  }

  /// What contradicts the mode, empty if nothing does.
  public static List<String> problems(Configuration configuration) {
    Mode mode = mode(configuration);
    if (mode == Mode.EMPTY)
      return ALL.stream()
          .filter(
              key ->
                  !key.equals(MODE)
                      && configuration.isSet(key)
                      && !key.equals(SKIP_DAMAGED_HISTORY))
          .map(
              key ->
                  "%s must be RESTORE, because %s is set (%s). Otherwise the cluster would start empty"
                      .formatted(MODE.name(), key.name(), configuration.source(key)))
          .toList();
    if (!canRestore(configuration))
      return List.of(
          "%s must be set and the data must be on disk, because %s is %s (%s)"
              .formatted(BackupKeys.STORE.name(), MODE.name(), mode, configuration.source(MODE)));
    return List.of();
  }
}
