package io.skep.partition.replica;

import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.PeerCall.ReadRecords;
import io.skep.domain.protocol.QueryResult.HistoryRead;
import io.skep.partition.log.Sequencer;
import io.skep.port.out.RecordSink;
import io.skep.port.out.Reply;
import java.util.function.Consumer;

/// Answers another replica's request for records that it has missed.
record RecordReads(int partitionId, RecordSink sink, Sequencer sequencer) {
  void answer(ReadRecords wanted, Reply.Listener listener) {
    Consumer<byte[]> reply = found -> listener.onReply(new Reply.Answered(new HistoryRead(found)));
    if (sink.give(wanted, sequencer.maxMessageBytes(), reply)) return;
    String message =
        "Expected records of partition %d, but none are kept here".formatted(partitionId);
    listener.onReply(new Reply.Answered(new Rejection(Rejection.Reason.NOT_FOUND, message)));
  }
}
