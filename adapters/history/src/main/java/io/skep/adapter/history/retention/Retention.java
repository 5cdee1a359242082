package io.skep.adapter.history.retention;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.store.ArchiveLedger;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Contents;
import io.skep.adapter.history.store.ExpiredInstances;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Items;
import io.skep.adapter.history.store.Losses;
import io.skep.adapter.history.store.Progress;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.Removals;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.BlockRemovals;
import io.skep.adapter.history.store.pack.Blocks;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.adapter.history.store.run.RunStore;
import io.skep.adapter.history.store.segment.SegmentRemovals;
import io.skep.adapter.history.store.segment.Segments;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.BatchOperationFields;
import io.skep.domain.view.BatchOperationItemFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;

/// Deletes items as the log dictates: those that users have deleted, and those that a leader has
/// found expired, see [ExpiredRows]. It uses no clock or retention setting, so all replicas delete
/// the same items. Methods work within the writer's transaction.
public final class Retention {
  private final RunStore store;
  private final Segments segments;
  private final boolean isMoving;

  /// @param isMoving whether instances are archived, so that deletions must be recorded until they
  ///   are applied to the archive too
  public Retention(RunStore store, Segments segments, boolean isMoving) {
    this.store = store;
    this.segments = segments;
    this.isMoving = isMoving;
  }

  private OpenSearch search() {
    return new OpenSearch(segments.live(), store.items());
  }

  private Losses losses() {
    return new Losses(segments.live());
  }

  /// Earlier releases did not record what they removed. They removed the oldest instances first, so
  /// any instance may be missing that ended before the oldest one in the files.
  public void recordInherited(Contents files) throws SQLException {
    if (Progress.ARE_LOSSES_RECORDED.read(files.live()) == 1) return;
    if (files.timeMs() > 0) {
      var oldest = new ExpiredRows(files).instances(Long.MAX_VALUE, 0, !isMoving, 1).rows();
      losses().expired(oldest.isEmpty() ? files.timeMs() : oldest.getFirst().endMs() - 1, isMoving);
    }
    Progress.ARE_LOSSES_RECORDED.write(files.live(), 1);
  }

  /// Removes the instances that earlier versions marked as deleted with an end date of 0.
  public void removeMarked() {
    removeInstances(
        search().ids(Entity.PROCESS_INSTANCE, ProcessInstanceFields.END_DATE.equalTo(0L)));
  }

  /// Applies a batch's deletions and expiries in log order. Call it after the batch's items and the
  /// packer's blocks are stored.
  public void apply(Batch batch) throws SQLException {
    for (Losses.Entry each : batch.adoptedLosses()) losses().add(each);
    int done = 0;
    for (Batch.Expired each : batch.expiries()) {
      delete(batch.removals().subList(done, each.removalsBefore()));
      done = each.removalsBefore();
      Expiry expiry = each.expiry();
      store.expire(
          Math.max(expiry.instances().beforeMs(), expiry.decisions().beforeMs()),
          () -> expire(expiry));
    }
    delete(batch.removals().subList(done, batch.removals().size()));
    for (Batch.Erased each : batch.erased()) store.eraseItem(each.entity(), each.id());
    if (batch.isScrubbed()) store.eraseAll();
  }

  private void delete(List<Removal> removals) throws SQLException {
    if (removals.isEmpty()) return;
    List<Long> instances = List.of(Removal.of(Removal.Kind.PROCESS_INSTANCE, removals));
    recordDeleted(instances);
    removeInstances(instances);
    instances.forEach(store::eraseInstance);
    for (long id : Removal.of(Removal.Kind.DECISION_INSTANCE, removals))
      store.eraseItem(Entity.DECISION_INSTANCE, id);
    new SegmentRemovals(segments).delete(removals);
    new BlockRemovals(segments).delete(removals);
    if (isMoving) Removals.add(segments.live(), removals);
  }

  private void recordDeleted(List<Long> keys) throws SQLException {
    var notInFiles = new HashSet<>(keys);
    new Contents(new Blocks(segments, List.of()), store.items(), 0, 0)
        .find(
            Entity.PROCESS_INSTANCE,
            keys,
            (instance, _) -> {
              notInFiles.remove(instance.id());
              losses().deleted(instance);
            });
    if (isMoving && !notInFiles.isEmpty()) losses().deletedInArchive();
  }

  /// Finds the process instances that an expiry covers.
  ///
  /// @param fromMs a lower bound for the end times of root instances; 0 if unknown
  public static List<Long> expiredInstances(OpenSearch search, Expiry expiry, long fromMs) {
    var keys = new LinkedHashSet<Long>();
    if (expiry.instances().isEmpty()) return new ArrayList<>();
    Items items = search.items();
    Predicate<Item> isExpired = ExpiredInstances.of(expiry, items);
    search.each(
        Entity.PROCESS_INSTANCE,
        Condition.all(
            ProcessInstanceFields.END_DATE.compare(Operator.GREATER_OR_EQUAL, fromMs),
            ProcessInstanceFields.END_DATE.compare(
                Operator.LESS_OR_EQUAL, expiry.instances().beforeMs())),
        instance -> {
          if (!isExpired.test(instance)) return;
          keys.add(instance.id());
          if (expiry.isMoved() || instance.has(Layout.ROOT)) return;
          // A called instance may have ended after its root.
          for (long key : items.family(instance.id()))
            if (isExpired.test(requireNonNull(items.find(Entity.PROCESS_INSTANCE, key))))
              keys.add(key);
        });
    return new ArrayList<>(keys);
  }

  private void expire(Expiry expiry) throws SQLException {
    // A cut without IDs matches no instance, and those of a hand-over move to another partition.
    if (!expiry.instances().ids().isEmpty() && (expiry.isMoved() || !expiry.isHandOver()))
      losses().expired(expiry.instances().beforeMs(), expiry.isMoved());
    List<Long> instances = expiredInstances(search(), expiry, 0);
    removeInstances(instances);
    instances.addAll(new SegmentRemovals(segments).expire(expiry));
    instances.addAll(new BlockRemovals(segments).expire(expiry));
    if (expiry.isMoved()) removeBatchItems(instances, expiry.atMs());

    Condition isAlone = DecisionInstanceFields.PROCESS_INSTANCE_KEY.exists(false);
    remove(
        Entity.DECISION_INSTANCE,
        isAlone,
        DecisionInstanceFields.EVALUATION_DATE,
        expiry.decisions());
    remove(Entity.MESSAGE, Condition.ALWAYS, MessageFields.END_DATE, expiry.decisions());
    List<Long> batches =
        remove(
            Entity.BATCH_OPERATION,
            Condition.ALWAYS,
            BatchOperationFields.END_DATE,
            expiry.batches());
    if (!batches.isEmpty())
      search()
          .each(
              Entity.BATCH_OPERATION_ITEM,
              BatchOperationItemFields.BATCH_OPERATION_KEY.in(batches),
              store::remove);
    for (int volume = 0; volume < expiry.audit().size(); volume++)
      remove(
          Entity.AUDIT_LOG,
          ExpiredRows.isOfVolume(volume),
          AuditLogFields.TIMESTAMP,
          expiry.audit().get(volume));
    new ArchiveLedger(segments.live()).apply(expiry.erased());
  }

  /// Archived instances take their batch items along, except those of later batch operations.
  private void removeBatchItems(List<Long> instances, long atMs) {
    int batchKey =
        Table.of(Entity.BATCH_OPERATION_ITEM).column(BatchOperationItemFields.BATCH_OPERATION_KEY);
    int start = Table.of(Entity.BATCH_OPERATION).column(BatchOperationFields.START_DATE);
    for (long key : instances) {
      store
          .items()
          .ofInstance(
              Entity.BATCH_OPERATION_ITEM,
              key,
              item -> {
                Item operation = store.items().find(Entity.BATCH_OPERATION, item.number(batchKey));
                if (operation == null || operation.number(start) <= atMs) store.remove(item);
                return true;
              });
    }
  }

  /// Removes the items in a cut, and returns their row IDs.
  private List<Long> remove(Entity entity, Condition which, TypedField<Long> time, Expiry.Cut cut) {
    var ids = new ArrayList<Long>();
    if (cut.isEmpty()) return ids;
    Predicate<Item> isInCut = ExpiredInstances.inCut(cut, Table.of(entity).column(time));
    search()
        .each(
            entity,
            Condition.all(which, time.compare(Operator.LESS_OR_EQUAL, cut.beforeMs())),
            item -> {
              if (!isInCut.test(item)) return;
              ids.add(item.id());
              store.remove(item);
            });
    return ids;
  }

  /// Deletes instances with their items. Batch operation items stay, as a record of the operation.
  private void removeInstances(List<Long> keys) {
    for (long key : keys) {
      store
          .items()
          .allOf(
              key,
              item -> {
                store.remove(item);
                return true;
              });
    }
  }
}
