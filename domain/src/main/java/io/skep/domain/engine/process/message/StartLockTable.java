package io.skep.domain.engine.process.message;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.FingerprintIndex;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.kernel.store.IndexedTable;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.Row;
import io.skep.domain.engine.kernel.store.Table;
import io.skep.domain.engine.process.message.MessageEvent.*;
import java.util.function.LongConsumer;

/// Instances that were started by a message with a correlation key, by their keys: as long as one
/// runs no other is started with the same key. Only [io.skep.domain.engine.State#apply] calls
/// apply.
public final class StartLockTable implements IndexedTable {
  private final Aggregates aggregates;
  private final Table<StartLock> rows;
  private final FingerprintIndex holders;
  private final Fingerprints fingerprints;

  public StartLockTable(Journal journal, Aggregates aggregates, Fingerprints fingerprints) {
    this.aggregates = aggregates;
    rows = new Table<>(journal, aggregates);
    holders = new FingerprintIndex(journal);
    this.fingerprints = fingerprints;
  }

  /// What only one instance may be about.
  public record Subject(String tenantId, String bpmnProcessId, String correlationKey) {}

  /// Never changes.
  private static final class StartLock extends Row {
    final Subject subject;

    /// The key of the instance. Only a copy has a row with another key.
    final long holderKey;

    StartLock(Subject subject, long holderKey) {
      this.subject = subject;
      this.holderKey = holderKey;
    }
  }

  /// How many are in memory.
  public int size() {
    return rows.size();
  }

  /// How many there are.
  public int count() {
    return holders.size();
  }

  public boolean isHeld(Subject subject) {
    long fingerprint = fingerprintOf(subject);
    for (long key = 0; (key = holders.after(fingerprint, key)) != 0; )
      if (rows.get(key).subject.equals(subject)) return true;
    return false;
  }

  /// Whether any instance but the given one holds a lock.
  boolean isHeldByAnother(Subject subject, long processInstanceKey) {
    long fingerprint = fingerprintOf(subject);
    for (long key = 0; (key = holders.after(fingerprint, key)) != 0; ) {
      StartLock lock = rows.get(key);
      if (lock.holderKey != processInstanceKey && lock.subject.equals(subject)) return true;
    }
    return false;
  }

  /// The key of the row by which an instance holds a lock, 0 if there is none.
  long keyOf(Subject subject, long processInstanceKey) {
    long fingerprint = fingerprintOf(subject);
    for (long key = 0; (key = holders.after(fingerprint, key)) != 0; ) {
      StartLock lock = rows.get(key);
      if (lock.holderKey == processInstanceKey && lock.subject.equals(subject)) return key;
    }
    return 0;
  }

  /// The key of the instance that holds the lock of a row.
  long holderOf(long rowKey) {
    return rows.get(rowKey).holderKey;
  }

  /// Gives the keys of all rows, in no order.
  public void forEachKey(LongConsumer rowKeys) {
    holders.forEachKey(rowKeys);
  }

  private long fingerprintOf(Subject subject) {
    long fingerprint = fingerprints.of(subject.correlationKey());
    fingerprint = fingerprints.and(fingerprint, subject.bpmnProcessId());
    return fingerprints.and(fingerprint, subject.tenantId());
  }

  /// What an instance is the only one about, or `null` if it was not started so.
  public Subject heldBy(long processInstanceKey) {
    if (holders.isEmpty()) return null;
    StartLock lock = rows.get(processInstanceKey);
    return lock == null ? null : lock.subject;
  }

  public void apply(MessageEvent event) {
    switch (event) {
      case InstanceStarted started -> {
        MessageContent content = started.content();
        if (content.correlationKey().isEmpty()) return;
        hold(
            started.processInstanceKey(),
            new Subject(
                content.tenantId(),
                started.subscription().bpmnProcessId(),
                content.correlationKey()));
      }
      case StartReleased(long instanceKey) ->
          holders.remove(fingerprintOf(rows.remove(instanceKey).subject), instanceKey);
      case MessageEvent.StartMigrated(long instanceKey, Subject subject) ->
          hold(instanceKey, subject);
      case StartLockCopied(long key, Subject subject, long instanceKey) -> {
        Aggregate owner = aggregates.begin(Aggregate.Kind.START_LOCK, key);
        rows.insert(key, owner, new StartLock(subject, instanceKey));
        holders.add(fingerprintOf(subject), key);
      }
      case StartLockDropped(long key) -> {
        StartLock gone = rows.remove(key);
        aggregates.end(gone.owner());
        holders.remove(fingerprintOf(gone.subject), key);
      }
      case MessagePublished _,
          Moved _,
          MessageEvent.SubscriptionMigrated _,
          MessageEvent.SubscriptionPaused _,
          MessageEvent.MessageRetained _,
          MessageEvent.MessageMigrated _,
          MessageExpired _,
          SubscriptionCreated _,
          MessageCorrelating _,
          MessageCorrelated _,
          MessageRejected _,
          MessageQueued _,
          MessageDequeued _,
          SubscriptionDeleted _ -> {}
    }
  }

  private void hold(long instanceKey, Subject subject) {
    rows.insert(
        instanceKey, aggregates.ofInstance(instanceKey), new StartLock(subject, instanceKey));
    holders.add(fingerprintOf(subject), instanceKey);
  }

  @Override
  public void writeIndexEntry(long processInstanceKey, StateWriter out) {
    StartLock lock = rows.resident(processInstanceKey);
    out.writeBoolean(lock != null);
    if (lock != null) out.writeLong(fingerprintOf(lock.subject));
  }

  @Override
  public void restoreIndexEntry(long processInstanceKey, StateReader in) {
    if (in.readBoolean()) holders.add(in.readLong(), processInstanceKey);
  }

  public void forget(long processInstanceKey) {
    rows.forget(processInstanceKey);
  }

  public void write(long processInstanceKey, StateWriter out) {
    Subject subject = heldBy(processInstanceKey);
    out.writeBoolean(subject != null);
    if (subject == null) return;
    out.writeText(subject.tenantId())
        .writeText(subject.bpmnProcessId())
        .writeText(subject.correlationKey());
  }

  /// Writes the aggregate of a copy.
  public void writeCopy(long key, StateWriter out) {
    write(key, out.writeLong(holderOf(key)));
  }

  /// Reads the lock of an instance or of a copy, which is the owner.
  public void load(long processInstanceKey, Aggregate owner, StateReader in) {
    if (!in.readBoolean()) return;
    var subject = new Subject(in.readText(), in.readText(), in.readText());
    rows.load(owner.key(), owner, new StartLock(subject, processInstanceKey));
  }
}
