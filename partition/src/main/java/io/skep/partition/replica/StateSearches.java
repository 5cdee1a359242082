package io.skep.partition.replica;

import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.StateSearch;
import io.skep.domain.protocol.PartitionQuery.FindValues;
import io.skep.domain.protocol.PartitionQuery.ListDocuments;
import io.skep.domain.protocol.QueryResult;
import io.skep.domain.protocol.QueryResult.DocumentsListed;
import io.skep.domain.protocol.QueryResult.ValuesFound;
import io.skep.partition.log.Sequencer;
import io.skep.partition.state.EngineTurns;
import io.skep.port.out.Reply;
import io.skep.port.out.history.HistoryFeed;
import java.util.function.Function;

/// Answers an erasure's searches of the state. A quorum confirms the leader first, so that a search
/// sees everything that was acknowledged before it.
record StateSearches(Sequencer sequencer, EngineTurns turns, HistoryFeed history) {
  void findValues(FindValues query, Reply.Listener listener) {
    var values = new SearchedValues(query.values());
    answer(
        state ->
            new ValuesFound(
                StateSearch.page(state, values, query.tenantIds(), query.from()),
                history.isOpen() ? history.keepMs() : 0,
                history.isOpen() ? history.keepAuditMs() : 0),
        listener);
  }

  void listDocuments(ListDocuments query, Reply.Listener listener) {
    answer(
        state ->
            new DocumentsListed(StateSearch.documents(state, query.afterId(), query.tenantIds())),
        listener);
  }

  private void answer(Function<State, QueryResult> read, Reply.Listener listener) {
    if (!sequencer.isLeading()) {
      listener.onReply(sequencer.notLeader());
      return;
    }
    var _ =
        sequencer
            .confirmLead()
            .thenApply(isLeading -> isLeading ? read(read) : sequencer.notLeader())
            .whenComplete(
                (reply, failure) -> listener.onReply(failure == null ? reply : failed(failure)));
  }

  private Reply read(Function<State, QueryResult> read) {
    return new Reply.Answered(turns.read(engine -> read.apply(engine.state())));
  }

  private static Reply failed(Throwable failure) {
    return new Reply.Refused(
        Reply.Reason.INTERNAL, "Expected to search the state, but: " + failure.getMessage(), -1);
  }
}
