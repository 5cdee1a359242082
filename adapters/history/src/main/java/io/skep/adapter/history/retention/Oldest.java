package io.skep.adapter.history.retention;

import io.skep.adapter.history.retention.ExpiredRows.AuditEntries;
import io.skep.adapter.history.retention.ExpiredRows.Found;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.domain.view.value.AuditVolume;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;

/// Expired rows of all kinds that are archived.
///
/// @param lists process instances, standalone decisions, and the audit entries of each volume
public record Oldest(List<Found> lists) {
  static final int INSTANCES = 0;
  static final int DECISIONS = 1;
  static final int FIRST_VOLUME = 2;
  static final int LISTS = FIRST_VOLUME + AuditVolume.values().length;

  /// No row.
  public static final Oldest NONE = new Oldest(Collections.nCopies(LISTS, Found.NONE));

  public static Oldest of(Found instances, Found decisions, AuditEntries audit) {
    var lists = new ArrayList<>(List.of(instances, decisions));
    lists.addAll(audit.volumes());
    return new Oldest(lists);
  }

  public Found instances() {
    return lists.get(INSTANCES);
  }

  public Found decisions() {
    return lists.get(DECISIONS);
  }

  public AuditEntries audit() {
    return new AuditEntries(lists.subList(FIRST_VOLUME, LISTS));
  }

  /// Whether more rows may have expired.
  public boolean isFull() {
    return lists.stream().anyMatch(Found::isFull);
  }

  public ArchiveBatch batch() {
    return new ArchiveBatch(instances().rows(), decisions().ids(), audit().ids());
  }

  /// The times of all rows, in epoch milliseconds.
  public LongSummaryStatistics times() {
    return lists.stream()
        .flatMap(found -> found.rows().stream())
        .mapToLong(ArchiveBatch.Instance::endMs)
        .summaryStatistics();
  }
}
