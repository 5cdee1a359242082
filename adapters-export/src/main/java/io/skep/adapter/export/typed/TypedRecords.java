package io.skep.adapter.export.typed;

import io.skep.adapter.export.stream.StoredRecord;

/// Makes records of a partition what exporters see.
///
/// @param brokerVersion that of Zeebe whose protocol is spoken
public record TypedRecords(int partitionId, String brokerVersion) {

  public TypedRecord of(StoredRecord stored, RecordTypes types) {
    return new TypedRecord(partitionId, brokerVersion, stored, types);
  }
}
