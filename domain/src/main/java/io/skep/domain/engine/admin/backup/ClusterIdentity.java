package io.skep.domain.engine.admin.backup;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.kernel.setting.ClusterSetting;

/// Distinguishes a cluster from all others that use the same backup store. Partition 1 stores the
/// identity, and every backup carries it. A restored cluster gets a new identity, and so does a
/// copy that finds its original running.
///
/// @param id 16 hexadecimal digits; empty until the cluster first needs an ID
/// @param parent the ID of the cluster that this one was restored or copied from; empty if it
///   started empty, or if that cluster had no ID
/// @param lineage the ID of the first ancestor that had an ID, or else the cluster's own
/// @param restoredFrom the ID of the backup that the cluster was restored from, 0 if there is none
/// @param sinceMs when the cluster got the ID, epoch milliseconds
/// @param lastMarkedId the ID of the last backup that was marked by then, 0 if there was none
public record ClusterIdentity(
    String id, String parent, String lineage, long restoredFrom, long sinceMs, long lastMarkedId) {
  private static final RecordForm<ClusterIdentity> FORM = RecordForm.of(ClusterIdentity.class);

  /// A forced recovery does not repair this setting, because only partition 1 reads it.
  public static final ClusterSetting<ClusterIdentity> SETTING =
      ClusterSetting.of(
              "identity", new ClusterIdentity("", "", "", 0, 0, 0), FORM::write, FORM::read)
          .after(Replayed.NO_CLUSTER_IDENTITY)
          .keptByPurge(identity -> identity);

  /// Whether this cluster runs from a copy of the other's data directories. A restore would have
  /// changed [#restoredFrom].
  public boolean isCopyOf(ClusterIdentity other) {
    return parent.equals(other.id) && restoredFrom == other.restoredFrom;
  }
}
