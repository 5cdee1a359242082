package io.skep.gateway.privacy;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.StateSearch;
import io.skep.domain.engine.admin.savedview.SavedView;
import io.skep.domain.engine.admin.savedview.ViewSelection;
import io.skep.domain.engine.process.deployment.rollout.DeploymentStatus;
import io.skep.domain.engine.process.deployment.rollout.ReleaseStatus;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.protocol.PartitionQuery;
import io.skep.domain.protocol.PartitionQuery.FindResponses;
import io.skep.domain.protocol.PartitionQuery.FindValues;
import io.skep.domain.protocol.PartitionQuery.ListDocuments;
import io.skep.domain.protocol.PartitionQuery.ListSavedViews;
import io.skep.domain.protocol.PartitionQuery.ReadLayout;
import io.skep.domain.protocol.PartitionQuery.ReadReleases;
import io.skep.domain.protocol.PartitionQuery.ReadRollouts;
import io.skep.domain.protocol.QueryResult.DocumentsListed;
import io.skep.domain.protocol.QueryResult.LayoutRead;
import io.skep.domain.protocol.QueryResult.ReleasesRead;
import io.skep.domain.protocol.QueryResult.RolloutsRead;
import io.skep.domain.protocol.QueryResult.SavedViewsListed;
import io.skep.domain.protocol.QueryResult.ValuesFound;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Reads what an erasure needs from the state of the partitions. Each call blocks, and fails with a
/// [ReadingException].
final class StateReads {
  private static final long CONFIGURED_TIMEOUT = 0;

  private final CommandGateway gateway;
  private final Membership membership;

  /// What [StateSearch] has found on all partitions.
  ///
  /// @param keepMs the longest retention of ended instances; 0 or [Long#MAX_VALUE] if it has no end
  /// @param keepAuditMs the same for the audit log
  record Result(List<StateSearch.Found> found, long keepMs, long keepAuditMs) {
    static final Result NONE = new Result(List.of(), 0, 0);
  }

  @Inject
  StateReads(CommandGateway gateway, Membership membership) {
    this.gateway = gateway;
    this.membership = membership;
  }

  /// Begins to watch for slot moves.
  SlotWatch watchSlots() {
    return new SlotWatch(
        membership.topology().layout(), () -> ask(new ReadLayout(), LayoutRead.class).layout());
  }

  Result find(SearchedValues values, TenantScope scope) {
    var found = new ArrayList<StateSearch.Found>();
    long keepMs = 0;
    long keepAuditMs = 0;
    for (int partition = 1; partition <= membership.topology().partitionCount(); partition++) {
      for (StateSearch.Cursor from = StateSearch.Cursor.START; from != null; ) {
        var query = new FindValues(partition, values.values(), scope.tenantIds(), from);
        ValuesFound answer = ask(query, ValuesFound.class);
        found.addAll(answer.page().found());
        keepMs = Math.max(keepMs, answer.keepMs());
        keepAuditMs = Math.max(keepAuditMs, answer.keepAuditMs());
        from = answer.page().next();
      }
    }
    return new Result(found, keepMs, keepAuditMs);
  }

  /// The IDs of the stored responses that contain a value as a whole word, or name one of `ids`, in
  /// a new set.
  Set<Long> responses(SearchedValues values, List<String> ids, TenantScope scope) {
    var found = new TreeSet<Long>();
    if (values.values().isEmpty() && ids.isEmpty()) return found;
    for (int partition = 1; partition <= membership.topology().partitionCount(); partition++) {
      for (StateSearch.Cursor from = StateSearch.Cursor.RESPONSES; from != null; ) {
        var query = new FindResponses(partition, values.values(), ids, scope.tenantIds(), from);
        StateSearch.Page page = ask(query, ValuesFound.class).page();
        for (StateSearch.Found each : page.found()) if (each.isWord()) found.add(each.key());
        from = page.next();
      }
    }
    return found;
  }

  /// The keys of the saved views that contain a value.
  List<Long> savedViews(SearchedValues values) {
    var keys = new ArrayList<Long>();
    boolean isMore = true;
    for (long after = 0; isMore; ) {
      var page = ask(new ListSavedViews(ViewSelection.ALL, after), SavedViewsListed.class).page();
      for (SavedView view : page.views()) {
        if (ViewTexts.contain(view, values)) keys.add(view.key());
        after = view.key();
      }
      isMore = page.isMore();
    }
    return keys;
  }

  /// The rollouts of the scope's tenants that have a condition.
  List<Rollout> conditionalRollouts(TenantScope scope) {

    var found = new ArrayList<Rollout>();
    var query = new ReadRollouts(scope.tenantIds(), "", true);
    for (ReleaseStatus status : ask(query, RolloutsRead.class).processes()) {
      Rollout rollout = status.rollout();
      if (rollout != null && !rollout.condition().isEmpty()) found.add(rollout);
    }

    // A release without a member process has its condition nowhere else.
    for (DeploymentStatus status :
        ask(new ReadReleases(scope.tenantIds(), -1), ReleasesRead.class).releases()) {
      Rollout rollout = status.rollout();
      if (rollout != null
          && !rollout.condition().isEmpty()
          && status.members().stream().allMatch(each -> each.rollout() == null)) found.add(rollout);
    }
    return Collections.unmodifiableList(found);
  }

  /// All documents of the scope's tenants.
  List<Document> documents(TenantScope scope) {
    var all = new ArrayList<Document>();
    while (true) {
      var query = new ListDocuments(all.isEmpty() ? "" : all.getLast().id(), scope.tenantIds());
      if (!all.addAll(ask(query, DocumentsListed.class).documents())) return all;
    }
  }

  private <T> T ask(PartitionQuery query, Class<T> type) {
    Reply reply = Blocking.await(gateway.ask(query, CONFIGURED_TIMEOUT));
    return switch (reply) {
      case Reply.Refused refused -> throw new ReadingException(refused.message(), reply);
      case Reply.Answered(Rejection rejection) ->
          throw new ReadingException(rejection.message(), reply);
      case Reply.Answered(var answer) -> type.cast(answer);
    };
  }
}
