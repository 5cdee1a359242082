package io.skep.bootstrap.backup;

import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.port.out.backup.LogEntry;
import io.skep.port.out.backup.MailCount;
import io.skep.port.out.backup.ShippedEntry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/// One change of a partition, with the state after it. No two entries of a history have one time.
///
/// @param mail by the other partition's ID
/// @param identity `null` while the cluster has none
record Entry(
    long timeMs, SortedMap<Integer, MailCount> mail, long markedId, ClusterIdentity identity) {

  MailCount mail(int partitionId) {
    return mail.getOrDefault(partitionId, MailCount.none(partitionId));
  }

  /// What the store gets of some entries.
  static String text(List<Entry> entries) {
    return entries.stream().map(entry -> entry.timeMs + "\n").collect(Collectors.joining());
  }

  ShippedEntry shipped(long index) {
    var entry = new LogEntry(index, 1, text(List.of(this)).getBytes(StandardCharsets.UTF_8));
    return new ShippedEntry(entry, timeMs, true, List.copyOf(mail.values()), List.of());
  }
}
