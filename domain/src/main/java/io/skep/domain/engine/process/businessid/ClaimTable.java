package io.skep.domain.engine.process.businessid;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.setting.SettingTable;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.FingerprintIndex;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.kernel.store.IndexedTable;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.Table;
import io.skep.domain.engine.process.businessid.BusinessIdEvent.ClaimChanged;
import io.skep.domain.engine.process.businessid.BusinessIdEvent.UniquenessChanged;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The setting of uniqueness, and the business ids in use whose home this partition is. Each claim
/// is an aggregate. Only [io.skep.domain.engine.State#apply] calls apply.
public final class ClaimTable implements IndexedTable {
  private final SettingTable settings;
  private final Aggregates aggregates;
  private final Fingerprints fingerprints;
  private final Table<ClaimRow> rows;
  private final FingerprintIndex byId;

  public ClaimTable(
      Journal journal, Aggregates aggregates, Fingerprints fingerprints, SettingTable settings) {
    this.settings = settings;
    this.aggregates = aggregates;
    this.fingerprints = fingerprints;
    rows = new Table<>(journal, aggregates);
    byId = new FingerprintIndex(journal);
  }

  private static final class ClaimRow extends io.skep.domain.engine.kernel.store.Row {
    Claim claim;

    ClaimRow(Claim claim) {
      this.claim = claim;
    }
  }

  public Uniqueness uniqueness() {
    return settings.get(UniquenessSwitch.SETTING);
  }

  /// The number of IDs in use, including those whose claims are not in memory.
  public int count() {
    return byId.size();
  }

  /// The key of an id's claim, 0 if the id is free.
  long keyOf(UniqueId id) {
    long fingerprint = fingerprintOf(id);
    for (long key = 0; (key = byId.after(fingerprint, key)) != 0; )
      if (get(key).id().equals(id)) return key;
    return 0;
  }

  Claim get(long key) {
    return rows.get(key).claim;
  }

  /// The claim with a key, or `null` if there is none.
  public @Nullable Claim find(long key) {
    ClaimRow row = rows.get(key);
    return row == null ? null : row.claim;
  }

  /// Passes the keys of all claims to the consumer, in no particular order.
  public void forEachKey(LongConsumer keys) {
    byId.forEachKey(keys);
  }

  private long fingerprintOf(UniqueId id) {
    long fingerprint = fingerprints.and(fingerprints.of(id.businessId()), id.bpmnProcessId());
    return fingerprints.and(fingerprint, id.tenantId());
  }

  public void apply(BusinessIdEvent event) {
    switch (event) {
      case UniquenessChanged(_, Uniqueness changed) ->
          settings.set(UniquenessSwitch.SETTING, changed);
      case ClaimChanged(long key, Claim claim) when claim.holders() == 0 -> {
        aggregates.end(rows.remove(key).owner());
        byId.remove(fingerprintOf(claim.id()), key);
      }
      case ClaimChanged(long key, Claim claim) when rows.has(key) -> rows.edit(key).claim = claim;
      case ClaimChanged(long key, Claim claim) -> {
        rows.insert(key, aggregates.begin(Aggregate.Kind.CLAIM, key), new ClaimRow(claim));
        byId.add(fingerprintOf(claim.id()), key);
      }
    }
  }

  @Override
  public void writeIndexEntry(long key, StateWriter out) {
    out.writeLong(fingerprintOf(get(key).id()));
  }

  @Override
  public void restoreIndexEntry(long key, StateReader in) {
    byId.add(in.readLong(), key);
  }

  public void forget(long key) {
    rows.forget(key);
  }

  public void write(long key, StateWriter out) {
    RecordForm.of(Claim.class).write(get(key), out);
  }

  public void load(Aggregate owner, StateReader in) {
    rows.load(owner.key(), owner, new ClaimRow(RecordForm.of(Claim.class).read(in)));
  }
}
