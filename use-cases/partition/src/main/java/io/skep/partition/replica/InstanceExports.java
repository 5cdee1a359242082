package io.skep.partition.replica;

import io.skep.domain.engine.State;
import io.skep.domain.engine.operation.transfer.InstanceExport;
import io.skep.domain.protocol.PartitionQuery.ExportInstance;
import io.skep.domain.protocol.QueryResult.InstanceExported;
import io.skep.partition.log.Sequencer;

/// Exports a process instance from the state, within the size limit of one message.
record InstanceExports(Sequencer sequencer) {
  /// Space reserved for the rest of the answer, or of the request that imports the instance.
  private static final int FRAME_BYTES = 8 << 10;

  InstanceExported answer(ExportInstance query, State state) {
    int maxBytes = sequencer.maxMessageBytes() - FRAME_BYTES;
    return new InstanceExported(
        InstanceExport.of(state, query.processInstanceKey(), query.source(), maxBytes));
  }
}
