package io.skep.domain.engine.operation.transfer.receipt;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.FingerprintIndex;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.kernel.store.IndexedTable;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.Row;
import io.skep.domain.engine.kernel.store.Table;
import io.skep.domain.engine.operation.transfer.ImportId;
import io.skep.domain.engine.process.businessid.UniqueId;
import org.jspecify.annotations.Nullable;

/// Stores the receipts of imports, restarts and migrations, indexed by ID and due time. Each
/// receipt is an aggregate. Only [io.skep.domain.engine.State#apply] calls apply.
public final class ReceiptTable implements IndexedTable {
  private final Aggregates aggregates;
  private final Fingerprints fingerprints;
  private final DueIndex due;
  private final Table<ReceiptRow> rows;
  private final FingerprintIndex byId;

  public ReceiptTable(
      Journal journal, Aggregates aggregates, Fingerprints fingerprints, DueIndex due) {
    this.aggregates = aggregates;
    this.fingerprints = fingerprints;
    this.due = due;
    rows = new Table<>(journal, aggregates);
    byId = new FingerprintIndex(journal);
  }

  private static final class ReceiptRow extends Row {
    Receipt receipt;

    ReceiptRow(Receipt receipt) {
      this.receipt = receipt;
    }
  }

  /// Returns the number of receipts, including those that are only on disk.
  public int count() {
    return byId.size();
  }

  /// The receipt, or `null` if there is none.
  public @Nullable Receipt get(long key) {
    ReceiptRow row = rows.get(key);
    return row == null ? null : row.receipt;
  }

  /// The key of the receipt for one hop of an import, 0 if there is none.
  public long keyOf(ImportId id, int hop) {
    long fingerprint = fingerprintOf(id);
    for (long key = 0; (key = byId.after(fingerprint, key)) != 0; ) {
      Receipt receipt = rows.get(key).receipt;
      if (receipt.hop() == hop && receipt.id().equals(id)) return key;
    }
    return 0;
  }

  /// Whether this partition has a receipt of an import for a later hop.
  public boolean hasAfter(ImportId id, int hop) {
    long fingerprint = fingerprintOf(id);
    for (long key = 0; (key = byId.after(fingerprint, key)) != 0; ) {
      Receipt receipt = rows.get(key).receipt;
      if (receipt.hop() > hop && receipt.id().equals(id)) return true;
    }
    return false;
  }

  /// How many receipts reserve a business ID. Reads only the receipts that are due as soon as a
  /// reservation is.
  ///
  /// @param nowMs epoch milliseconds
  public int reservationsOf(UniqueId id, long nowMs) {
    int count = 0;
    for (DueIndex.Due next = due.after(DueIndex.Kind.RECEIPT, Long.MIN_VALUE, 0);
        next != null && next.atMs() - Receipts.UNCONFIRMED_MS <= nowMs;
        next = due.after(DueIndex.Kind.RECEIPT, next.atMs(), next.key()))
      if (id.equals(Receipts.reservedBy(get(next.key())))) count++;
    return count;
  }

  private long fingerprintOf(ImportId id) {
    return fingerprints.and(fingerprints.and(fingerprints.of(id.id()), id.source()), id.tenantId());
  }

  public void apply(ReceiptChanged event) {
    long key = event.key();
    Receipt before = get(key);
    Receipt after = event.receipt();
    if (before != null) {
      byId.remove(fingerprintOf(before.id()), key);
      due.remove(before.dueAtMs(), DueIndex.Kind.RECEIPT, key);
    }
    if (after == null) {
      aggregates.end(rows.remove(key).owner());
      return;
    }
    if (before != null) rows.edit(key).receipt = after;
    else rows.insert(key, aggregates.begin(Aggregate.Kind.RECEIPT, key), new ReceiptRow(after));
    index(key, fingerprintOf(after.id()), after.dueAtMs());
  }

  private void index(long key, long fingerprint, long dueAtMs) {
    byId.add(fingerprint, key);
    due.add(dueAtMs, DueIndex.Kind.RECEIPT, key);
  }

  @Override
  public void writeIndexEntry(long key, StateWriter out) {
    Receipt receipt = rows.get(key).receipt;
    out.writeLong(fingerprintOf(receipt.id())).writeLong(receipt.dueAtMs());
  }

  @Override
  public void restoreIndexEntry(long key, StateReader in) {
    index(key, in.readLong(), in.readLong());
  }

  public void forget(long key) {
    rows.forget(key);
  }

  public void write(long key, StateWriter out) {
    RecordForm.of(Receipt.class).write(rows.get(key).receipt, out);
  }

  public void load(Aggregate owner, StateReader in) {
    rows.load(owner.key(), owner, new ReceiptRow(RecordForm.of(Receipt.class).read(in)));
  }
}
