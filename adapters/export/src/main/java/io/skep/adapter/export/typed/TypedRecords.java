package io.skep.adapter.export.typed;

import io.skep.adapter.export.stream.StoredRecord;

/// Converts a partition's stored records to the typed records that exporters get.
///
/// @param brokerVersion the Zeebe version whose protocol the records follow
public record TypedRecords(int partitionId, String brokerVersion) {

  public TypedRecord of(StoredRecord stored, RecordTypes types) {
    return new TypedRecord(partitionId, brokerVersion, stored, types);
  }
}
