package io.skep.partition.replica;

import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.StateSearch;
import io.skep.domain.protocol.PartitionQuery.FindResponses;
import io.skep.domain.protocol.PartitionQuery.FindValues;
import io.skep.domain.protocol.PartitionQuery.ListDocuments;
import io.skep.domain.protocol.QueryResult.DocumentsListed;
import io.skep.domain.protocol.QueryResult.ValuesFound;
import io.skep.port.out.history.HistoryFeed;

/// Searches a partition's state for values, stored responses and documents, on behalf of an erasure
/// of personal data.
record StateSearches(HistoryFeed history) {
  ValuesFound findValues(FindValues query, State state) {
    var values = new SearchedValues(query.values());
    return new ValuesFound(
        StateSearch.page(state, values, query.tenantIds(), query.from()),
        history.isOpen() ? history.keepMs() : 0,
        history.isOpen() ? history.keepAuditMs() : 0);
  }

  ValuesFound findResponses(FindResponses query, State state) {
    var values = new SearchedValues(query.values());
    return new ValuesFound(
        StateSearch.responses(state, values, query.ids(), query.tenantIds(), query.from()), 0, 0);
  }

  DocumentsListed listDocuments(ListDocuments query, State state) {
    return new DocumentsListed(StateSearch.documents(state, query.afterId(), query.tenantIds()));
  }
}
