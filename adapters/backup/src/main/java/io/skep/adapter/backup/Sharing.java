package io.skep.adapter.backup;

import io.skep.domain.engine.Feature;
import io.skep.port.out.Membership;

/// Whether a new backup keeps its files among the [SharedFiles].
enum Sharing {
  OFF,

  /// Only if the cluster's previous backup does, which shows that its upgrade is complete. A broker
  /// of release 0.5 would take such a backup for damaged, and replace it again and again.
  AS_BEFORE,

  ON;

  /// A directory needs no shared files, because it has hard links.
  static Sharing of(BackupSettings settings, Membership membership) {
    BackupSettings.S3 bucket = settings.s3();
    if (bucket == null || !bucket.sharesFiles()) return OFF;
    return Feature.SHARED_BACKUP_FILES.isIn(membership.commonLogicVersion(0)) ? ON : AS_BEFORE;
  }
}
