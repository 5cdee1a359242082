package io.skep.gateway.privacy;

import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.SearchedValues.Match;
import io.skep.port.in.TenantScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Finds the responses, stored with idempotency keys, that an erasure removes.
final class ErasedResponses {
  private ErasedResponses() {}

  /// The IDs of the responses that contain a value as a whole word, or name a selected document or
  /// process instance. Blocks.
  static List<Long> find(
      StateReads state, TenantScope scope, Selection selection, SearchedValues values) {
    if (values.values().isEmpty() && selection.items().hasNoItems()) return List.of();
    List<Document> documents = state.documents(TenantScope.OFF);
    var ids = new ArrayList<String>();
    for (Document document : selection.documents().select(documents)) ids.add(document.id());
    for (long key : selection.documents().processInstanceKeys()) ids.add(Long.toString(key));
    Set<Long> found = state.responses(values, ids, scope);

    // The response to an upload names no tenant, but its document has one.
    var metadata = new DocumentSearch(values, null);
    List<String> foreign =
        documents.stream()
            .filter(each -> !each.isVisibleTo(scope.tenantIds()))
            .filter(each -> metadata.match(each) == Match.WORD)
            .map(Document::id)
            .toList();
    found.removeAll(state.responses(SearchedValues.NONE, foreign, scope));
    return List.copyOf(found);
  }
}
