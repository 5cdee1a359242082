package io.skep.partition.replica;

import io.skep.port.out.OperatorLog;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.Reply;

/// Passes a partition's replies on. A listener that fails must harm neither the log, on whose
/// thread it is called, nor those who are told after it.
record HarmlessListener(
    int partitionId, PartitionMetrics metrics, OperatorLog operatorLog, Reply.Listener listener)
    implements Reply.Listener {

  @Override
  public void onReply(Reply reply) {
    if (reply instanceof Reply.Refused refused
        && refused.reason() == Reply.Reason.RESOURCE_EXHAUSTED) {
      metrics.dropped(partitionId);
    }
    try {
      listener.onReply(reply);
    } catch (RuntimeException fault) {
      operatorLog.error("Partition %d could not deliver a response".formatted(partitionId), fault);
    }
  }

  @Override
  public boolean isWaiting() {
    return listener.isWaiting();
  }

  @Override
  public long leftMs() {
    return listener.leftMs();
  }
}
