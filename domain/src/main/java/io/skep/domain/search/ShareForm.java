package io.skep.domain.search;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import java.util.List;

/// The binary encoding of an [ArchiveShare], within queries and results.
final class ShareForm {
  /// A key has 13 bits for its partition.
  private static final int PARTITION_IDS = 1 << 13;

  private ShareForm() {}

  static void write(ArchiveShare share, StateWriter out) {
    out.writeInt(share.partitionId()).writeLong(share.purgedUpToMs());
    out.writeLong(share.instancesUpToMs()).writeLong(share.othersUpToMs());
    write(share.instancesLeftOut(), out);
    write(share.othersLeftOut(), out);
  }

  private static void write(List<Long> keys, StateWriter out) {
    out.writeInt(keys.size());
    for (long key : keys) out.writeLong(key);
  }

  static ArchiveShare read(StateReader in) {
    int partitionId = in.readInt();
    if (partitionId < 1 || partitionId >= PARTITION_IDS)
      throw new CorruptStateException("Expected the ID of a partition, but it is " + partitionId);
    return new ArchiveShare(
        partitionId, in.readLong(), in.readLong(), in.readLong(), keys(in), keys(in));
  }

  private static List<Long> keys(StateReader in) {
    var keys = new Long[in.readCount()];
    for (int i = 0; i < keys.length; i++) keys[i] = in.readLong();
    return List.of(keys);
  }
}
