package io.skep.gateway.privacy;

import static io.skep.gateway.privacy.Blocking.await;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.cluster.layout.BrokerId;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.engine.admin.erasure.ErasureRecord.Item;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.time.Backoff;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.port.in.TenantScope;
import io.skep.port.in.backup.BackupPlan;
import io.skep.port.in.backup.RestoredErasures;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Scan;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;
import io.skep.port.out.backup.PendingErasures;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// After a restore, repeats the erasures that were made after the backup. Every restored broker has
/// the erasure records and applies them, so that this does not depend on one broker; later brokers
/// find nothing to do. An erased instance that is running in the backup is erased when it ends.
@Singleton
final class RestoredErasuresUseCase implements RestoredErasures {
  private static final Backoff BACKOFF = new Backoff(1_000, 30_000);

  /// Brokers begin this far apart, so that they rarely erase the same data twice.
  private static final long STAGGER_MS = 3_000;

  private static final int KEYS_AT_ONCE = 1_000;

  /// Leaves room in a batch operation for called instances.
  private static final int ITEMS_PER_PASS = 20_000;

  private static final TenantScope ALL = TenantScope.OFF;

  private final PendingErasures pending;
  private final Provider<Selector> selector;
  private final Provider<Remover> remover;
  private final Provider<Queries> queries;
  private final Provider<StateReads> state;
  private final BackupPlan plan;
  private final Scheduler scheduler;
  private final OperatorLog log;
  private volatile String problem = "";
  private volatile boolean stopped;

  /// Whether the brokers were ordered to rewrite their files after the last removal.
  private volatile boolean areFilesReplaced;

  @Inject
  RestoredErasuresUseCase(
      PendingErasures pending,
      Provider<Selector> selector,
      Provider<Remover> remover,
      Provider<Queries> queries,
      Provider<StateReads> state,
      BackupPlan plan,
      Scheduler scheduler,
      OperatorLog log) {
    this.pending = pending;
    this.selector = selector;
    this.remover = remover;
    this.queries = queries;
    this.state = state;
    this.plan = plan;
    this.scheduler = scheduler;
    this.log = log;
  }

  @Override
  public void start() {
    if (!pending.exist()) return;
    problem = "The erasures since the restored backup have not been applied again yet";
    // With zones, node IDs end with the broker's index in its zone.
    int index = plan.nodeId() % (BrokerId.MAX_INDEX + 1);
    schedule(
        BACKOFF.firstMs() + Math.min(index * STAGGER_MS, BACKOFF.longestMs()), BACKOFF.firstMs());
  }

  private void schedule(long delayMs, long pauseMs) {
    scheduler.schedule(
        delayMs,
        () -> {
          if (!stopped) scheduler.runBlocking("restored-erasures", () -> attempt(pauseMs));
        });
  }

  private void attempt(long pauseMs) {
    String now;
    try {
      now = apply();
    } catch (IOException | RuntimeException e) {
      now =
          "Expected to apply the erasures since the restored backup again, but: %s. Retrying"
              .formatted(e.getMessage());
    }
    if (stopped) return;
    if (!now.isEmpty() && !now.equals(problem)) log.warn(now);
    problem = now;
    if (!now.isEmpty()) schedule(pauseMs, BACKOFF.after(pauseMs));
  }

  /// @return why it is not finished; empty if it is
  private String apply() throws IOException {
    SlotWatch slots = state.get().watchSlots();
    slots.check();
    List<ErasureRecord> records = pending.read();
    List<Item> instances =
        restored(
            records,
            ErasureRecord::instances,
            Entity.PROCESS_INSTANCE,
            ProcessInstanceFields.START_DATE);
    Set<String> names =
        records.stream().flatMap(each -> each.documentNames().stream()).collect(Collectors.toSet());
    var others =
        new Selector.Others(
            restored(
                records,
                ErasureRecord::decisions,
                Entity.DECISION_INSTANCE,
                DecisionInstanceFields.EVALUATION_DATE),
            restored(records, ErasureRecord::messages, Entity.MESSAGE, MessageFields.DEADLINE),
            Set.of(),
            document -> names.contains(document.content().name()));
    Condition filter =
        ProcessInstanceFields.PROCESS_INSTANCE_KEY.in(instances.stream().map(Item::key).toList());
    Selection selection = selector.get().select(ALL, filter, others);

    if (!selection.items().hasNoItems() || (pending.haveBegun() && !areFilesReplaced)) {
      remove(selection, slots);
      return "The erasures since the restored backup are being applied again";
    }
    if (!instances.isEmpty())
      return "Process instances that were erased after the restored backup are running again, and will be erased when they end: %d, such as %d"
          .formatted(instances.size(), instances.getFirst().key());
    slots.check();
    pending.delete();
    log.info("All erasures since the restored backup have been applied again");
    return "";
  }

  private void remove(Selection selection, SlotWatch slots) throws IOException {
    pending.markBegun();
    areFilesReplaced = false;
    Remover.Removal removal =
        remover.get().remove(ALL, Caller.ANYBODY, selection, SearchedValues.NONE);
    slots.check();
    areFilesReplaced = true;
    var _ = remover.get().awaitEnd(ALL, removal);
  }

  /// The recorded items that exist again, as many as one pass removes.
  private List<Item> restored(
      List<ErasureRecord> records,
      Function<ErasureRecord, List<Item>> part,
      Entity entity,
      TypedField<Long> time) {
    List<Item> recorded =
        records.stream().flatMap(each -> part.apply(each).stream()).distinct().toList();
    var found = new ArrayList<Item>();
    for (int from = 0;
        from < recorded.size() && found.size() < ITEMS_PER_PASS;
        from += KEYS_AT_ONCE) {
      Set<Item> some =
          Set.copyOf(recorded.subList(from, Math.min(recorded.size(), from + KEYS_AT_ONCE)));
      // The number of a decision's row is no field, so decisions are looked up by their times.
      Condition among =
          entity == Entity.DECISION_INSTANCE
              ? time.in(some.stream().map(Item::timeMs).toList())
              : Condition.compare(
                  entity.key(), Operator.IN, some.stream().map(Item::key).toArray());
      await(
              Scan.of(queries.get(), ALL, entity, among)
                  .map(hit -> new Item(hit.id(), requireNonNullElse(time.of(hit), 0L))))
          .stream()
          .filter(some::contains)
          .forEach(found::add);
    }
    return found;
  }

  @Override
  public void stop() {
    stopped = true;
  }

  @Override
  public String problem() {
    return problem;
  }
}
