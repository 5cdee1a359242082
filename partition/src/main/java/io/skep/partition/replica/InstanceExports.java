package io.skep.partition.replica;

import io.skep.domain.engine.operation.transfer.InstanceExport;
import io.skep.domain.protocol.PartitionQuery.ExportInstance;
import io.skep.domain.protocol.QueryResult.InstanceExported;
import io.skep.partition.log.Sequencer;
import io.skep.partition.state.EngineTurns;
import io.skep.port.out.Reply;

/// Answers requests for exports. A quorum confirms the lead first, so an export has all that was
/// acknowledged before it, the suspension of its instance above all.
record InstanceExports(Sequencer sequencer, EngineTurns turns) {
  /// For what lies around an instance in an answer, or in the request that imports it.
  private static final int FRAME_BYTES = 8 << 10;

  void answer(ExportInstance query, Reply.Listener listener) {
    if (!sequencer.isLeading()) {
      listener.onReply(sequencer.notLeader());
      return;
    }
    var _ =
        sequencer
            .confirmLead()
            .thenApply(isLeading -> isLeading ? read(query) : sequencer.notLeader())
            .whenComplete(
                (reply, failure) -> listener.onReply(failure == null ? reply : failed(failure)));
  }

  private Reply read(ExportInstance query) {
    int maxBytes = sequencer.maxMessageBytes() - FRAME_BYTES;
    long key = query.processInstanceKey();
    return new Reply.Answered(
        new InstanceExported(
            turns.read(
                engine -> InstanceExport.of(engine.state(), key, query.source(), maxBytes))));
  }

  private static Reply failed(Throwable failure) {
    return new Reply.Refused(
        Reply.Reason.INTERNAL, "Expected to export an instance, but: " + failure.getMessage(), -1);
  }
}
