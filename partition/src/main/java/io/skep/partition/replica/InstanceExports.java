package io.skep.partition.replica;

import io.skep.domain.engine.State;
import io.skep.domain.engine.operation.transfer.InstanceExport;
import io.skep.domain.protocol.PartitionQuery.ExportInstance;
import io.skep.domain.protocol.QueryResult.InstanceExported;
import io.skep.partition.log.Sequencer;

/// Answers requests for exports.
record InstanceExports(Sequencer sequencer) {
  /// For what lies around an instance in an answer, or in the request that imports it.
  private static final int FRAME_BYTES = 8 << 10;

  InstanceExported answer(ExportInstance query, State state) {
    int maxBytes = sequencer.maxMessageBytes() - FRAME_BYTES;
    return new InstanceExported(
        InstanceExport.of(state, query.processInstanceKey(), query.source(), maxBytes));
  }
}
