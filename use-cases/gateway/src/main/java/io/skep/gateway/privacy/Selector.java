package io.skep.gateway.privacy;

import static io.skep.domain.view.ProcessInstanceFields.PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.STATE;
import static io.skep.gateway.privacy.Blocking.await;

import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.erasure.ErasureCommand.EraseDocuments;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.engine.admin.erasure.ErasureRecord.Item;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.SearchedValues.Match;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.gateway.query.InstanceStates;
import io.skep.gateway.query.Instances;
import io.skep.port.in.Erasures.Extent;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Scan;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Finds what an erasure removes. Each call blocks and changes nothing.
final class Selector {
  private final Queries queries;
  private final StateReads state;

  /// What is selected beside process instances and their documents.
  ///
  /// @param goneKeys of instances that are no longer in the history, whose documents may remain
  record Others(
      List<Item> decisions,
      List<Item> messages,
      Set<Long> goneKeys,
      Predicate<Document> documents) {}

  @Inject
  Selector(Queries queries, StateReads state) {
    this.queries = queries;
    this.state = state;
  }

  Selection byFilter(TenantScope scope, Condition filter) {
    // Refuses a filter that asks for running instances only.
    var _ = InstanceStates.among(Instances.ENDED_STATES, filter);
    await(ErasureReach.check(queries, scope, filter));
    var others = new Others(List.of(), List.of(), goneKeys(scope, filter), _ -> false);
    return select(scope, PreviousValueFilter.extend(filter), others);
  }

  /// A deleted instance's process is unknown, so the caller needs the permission for all processes.
  private Set<Long> goneKeys(TenantScope scope, Condition filter) {
    var keys = new HashSet<>(FilterValues.keys(filter));
    if (!scope.grants().reach(BatchType.DELETE_PROCESS_INSTANCE.itemPermit()).isAll())
      return Set.of();
    keys.removeAll(existing(scope, keys, Condition.ALWAYS));
    return Collections.unmodifiableSet(keys);
  }

  Selection byValues(TenantScope scope, SearchedValues values, DocumentSearch documents) {
    ValueMatches matches = ValueMatches.find(queries, state, scope, values);
    var others =
        new Others(
            List.copyOf(matches.decisions),
            List.copyOf(matches.messages),
            Set.of(),
            document -> documents.match(document) == Match.WORD);
    return select(scope, PROCESS_INSTANCE_KEY.in(matches.instanceKeys), others);
  }

  /// @param filter of process instances
  Selection select(TenantScope scope, Condition filter, Others others) {
    InstanceSelection found = InstanceSelection.of(queries, scope, filter);
    var keys = new TreeSet<>(others.goneKeys());
    for (Item instance : found.instances()) keys.add(instance.key());
    List<Document> all = state.documents(scope);
    List<Document> matching = all.stream().filter(others.documents()).toList();
    ErasedDocuments references =
        keys.isEmpty() && matching.isEmpty()
            ? new ErasedDocuments(queries, scope, keys)
            : await(new ErasedDocuments(queries, scope, keys).find());

    var ids = new TreeSet<>(references.theirs());
    Set<Long> running = running(scope, matching);
    for (Document document : matching)
      if (!running.contains(document.metadata().processInstanceKey())) ids.add(document.id());
    var command =
        new EraseDocuments(
            List.copyOf(ids),
            List.copyOf(keys),
            List.copyOf(references.ofOthers()),
            scope.tenantIds());
    List<String> names = command.select(all).stream().map(each -> each.content().name()).toList();
    var extent =
        new Extent(
            found.instances().size(),
            found.running(),
            found.parents(),
            (int) ids.stream().filter(references.ofOthers()::contains).count(),
            names.size(),
            others.decisions().size(),
            others.messages().size());
    var items = new ErasureRecord(found.instances(), others.decisions(), others.messages(), names);
    return new Selection(items, command, references.ofOthers(), extent);
  }

  /// The keys of the running instances that these documents were uploaded for.
  Set<Long> running(TenantScope scope, List<Document> documents) {
    List<Long> keys =
        documents.stream()
            .map(each -> each.metadata().processInstanceKey())
            .filter(key -> key != 0)
            .toList();
    return existing(scope, keys, STATE.in(Instances.RUNNING_STATES));
  }

  /// Those of some instances that exist in any tenant and fulfil a condition.
  private Set<Long> existing(TenantScope scope, Collection<Long> keys, Condition condition) {
    if (keys.isEmpty()) return Set.of();
    TenantScope everything = TenantScope.OFF.until(scope.cancellation());
    Condition among = Condition.all(PROCESS_INSTANCE_KEY.in(keys), condition);
    return Collections.unmodifiableSet(
        new HashSet<>(
            await(Scan.of(queries, everything, Entity.PROCESS_INSTANCE, among).map(Hit::id))));
  }
}
