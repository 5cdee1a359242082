package io.skep.gateway.privacy;

import static io.skep.gateway.privacy.Blocking.await;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.admin.erasure.ErasureMark;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.kernel.audit.AuditAction;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.gateway.privacy.Remover.Removal;
import io.skep.port.in.ErasureReceipt.Reason;
import io.skep.port.in.Erasures;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.GatewayAudit;
import io.skep.port.in.backup.Backups;
import io.skep.port.in.backup.Backups.BackupException;
import io.skep.port.in.document.DocumentStore;
import io.skep.port.in.query.ExpectedCount;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Runs an erasure: selects the data, records it in the backup store, removes it, and searches for
/// what remains.
final class ErasuresUseCase implements Erasures {
  private final Selector selector;
  private final Remover remover;
  private final Queries queries;
  private final StateReads state;
  private final DocumentStore documents;
  private final Backups backups;
  private final ErasureStatuses statuses;
  private final GatewayAudit audit;

  @Inject
  ErasuresUseCase(
      Selector selector,
      Remover remover,
      Queries queries,
      StateReads state,
      DocumentStore documents,
      Backups backups,
      ErasureStatuses statuses,
      GatewayAudit audit) {
    this.audit = audit;
    this.selector = selector;
    this.remover = remover;
    this.queries = queries;
    this.state = state;
    this.documents = documents;
    this.backups = backups;
    this.statuses = statuses;
  }

  /// @param given how many values the request named
  /// @param omitsValues whether its filter named further values, which cannot be searched for
  /// @param values these in all their [Spellings]
  private record Plan(
      TenantScope scope,
      int given,
      boolean omitsValues,
      SearchedValues values,
      DocumentSearch documents,
      Selection selection) {}

  @Override
  public CompletionStage<DryRun> tryOut(TenantScope scope, Target target) {
    return Blocking.start(
        () -> {
          Plan plan = plan(scope, target);
          var matches = new ErasureMatches(queries, plan.scope(), plan.selection().items());
          return new DryRun(
              plan.selection().extent(),
              target instanceof Target.Filter(Condition filter)
                  ? matches.byFilter(filter)
                  : matches.byValues(plan.values(), List.of(Entity.values())));
        });
  }

  private Plan plan(TenantScope callers, Target target) {
    TenantScope scope = callers.masking(MaskedVariables.NONE);
    return switch (target) {
      case Target.Filter(Condition filter) -> {
        SearchedValues given = FilterValues.of(filter);
        SearchedValues values = Spellings.of(given);
        yield new Plan(
            scope,
            given.values().size(),
            FilterValues.omitsSome(filter),
            values,
            new DocumentSearch(values, null),
            selector.byFilter(scope, filter));
      }
      case Target.Values(SearchedValues given) -> {
        SearchedValues values = Spellings.of(given);
        var search = new DocumentSearch(values, documents);
        yield new Plan(
            scope,
            given.values().size(),
            false,
            values,
            search,
            selector.byValues(scope, values, search));
      }
    };
  }

  @Override
  public CompletionStage<Result> erase(
      TenantScope scope, Caller caller, Target target, ExpectedCount expected) {
    return Blocking.start(
        () -> {
          SlotWatch slots = state.watchSlots();
          slots.check();
          Plan plan = plan(scope, target);
          expected.check(plan.selection().extent().instances());
          auditStart(caller, plan.selection().extent().selected() + target.tenants());
          try {
            return erase(caller, plan, slots, target instanceof Target.Values);
          } catch (RuntimeException e) {
            throw new IncompleteException(plan.selection().extent(), e);
          }
        });
  }

  /// The entry with the result is lost if the gateway stops during the erasure. This one is not.
  private void auditStart(Caller caller, String details) {
    if (caller.name() == null) return;
    var written = new CompletableFuture<Void>();
    audit.succeeded(
        caller, List.of(AuditAction.ERASURE_START.on("", details)), () -> written.complete(null));
    await(written);
  }

  private Result erase(Caller caller, Plan plan, SlotWatch slots, boolean isByValue) {
    TenantScope scope = plan.scope();
    Selection selection = plan.selection();
    // First, because a repeated erasure no longer finds what a failed one has removed.
    boolean isRecorded = record(selection.items());
    Removal removal =
        remover.remove(scope, caller, selection, isByValue ? plan.values() : SearchedValues.NONE);
    if (isByValue) slots.check();

    var receipt = new ReceiptWriter(plan.values());
    if (!remover.awaitEnd(scope, removal))
      for (long key : removal.batchKeys())
        receipt.add(Entity.BATCH_OPERATION.path(), Reason.DELETION_PENDING, Long.toString(key), 0);
    new FinalSearch(queries, state, scope, plan.values(), selection.items(), receipt)
        .run(selector, plan.documents(), selection.documentsInUse(), slots);
    if (plan.omitsValues() && plan.given() > 0)
      receipt.notSearched(
          "some values of the filter, because they are too short, are patterns, contain special characters, or are more than %d"
              .formatted(SearchedValues.MAX_VALUES));
    if (await(statuses.hasHistoryGap()))
      receipt.notSearched(
          "what the history lacks because of a gap: see /v2/history/status. Erase again if you bring that data back");
    addFiles(removal, isRecorded, receipt);
    return new Result(
        selection.extent(),
        removal.batchKeys().getFirst(),
        removal.documents(),
        removal.atMs(),
        receipt.receipt(plan.given(), scope.tenantIds()));
  }

  /// An unavailable backup store does not hold up an erasure. The receipt reports it.
  ///
  /// @return whether a restore applies this erasure again. It does not if nothing was found, since
  ///   the data may have expired, or may have been removed by an erasure without a record
  private boolean record(ErasureRecord items) {
    if (items.hasNoItems()) return false;
    try {
      await(backups.recordErasure(items));
      return true;
    } catch (BackupException _) {
      return false;
    }
  }

  private void addFiles(Removal removal, boolean isRecorded, ReceiptWriter receipt) {
    Status status = await(statuses.read());
    // A status without any erasure comes from brokers that did not answer in time.
    int places = Math.max(status.left().size(), status.erasedAtMs() == 0 ? 1 : 0);
    for (int i = 0; i < places; i++)
      receipt.add("broker-files", Reason.FILES_PENDING, "", removal.atMs() + ErasureMark.WITHIN_MS);
    Reason reason = isRecorded ? Reason.IN_BACKUP : Reason.IN_BACKUP_WITHOUT_RECORD;
    try {
      List<Backups.BackupReport> all = await(backups.all());
      for (Backups.BackupReport backup : all)
        receipt.add("backups", reason, Long.toString(backup.id()), status.backupsGoneByMs());
      for (long id : await(statuses.shippedLogs(all)))
        receipt.add("shipped-logs", reason, Long.toString(id), status.backupsGoneByMs());
    } catch (BackupException e) {
      if (e.reason() != Backups.Reason.NO_STORE)
        receipt.notSearched(
            "backups, because they cannot be listed"
                + (isRecorded ? "" : ". Erase again after a restore"));
    }
    receipt.notSearched(
        "copies outside the brokers: what exporters and workers received, offline backups, log output, and PostgreSQL's dead rows, write-ahead log and backups");
  }

  @Override
  public CompletionStage<Status> status() {
    return statuses.read();
  }
}
