package io.skep.domain.engine.process.signal;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.FingerprintIndex;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.PartIndex;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.PartTable;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.signal.SignalEvent.*;
import io.skep.domain.engine.process.signal.SignalSubscription.Start;
import java.util.ArrayList;
import java.util.List;

/// Who listens for signals, by subscription key. Only [io.skep.domain.engine.State#apply] calls
/// apply.
public final class SignalSubscriptionTable implements PartIndex<SignalSubscription> {
  private static final Start UNREAD = new Start(0, "", "", false);

  private final PartTable<SignalSubscription> rows;
  private final FingerprintIndex byName;
  private final Fingerprints fingerprints;

  public SignalSubscriptionTable(
      Journal journal, ElementInstanceTable elements, Fingerprints fingerprints) {
    rows =
        new PartTable<>(
            PartKind.SIGNAL_SUBSCRIPTION,
            elements,
            (key, holder) -> new SignalSubscription(key, holder, UNREAD),
            this);
    byName = new FingerprintIndex(journal);
    this.fingerprints = fingerprints;
  }

  /// The subscription, or `null` if there is none.
  public SignalSubscription get(long key) {
    return rows.get(key);
  }

  /// How many are in memory.
  public int size() {
    return rows.size();
  }

  /// How many there are.
  public int count() {
    return byName.size();
  }

  /// Keys of those who listen for a signal, ascending.
  ///
  /// @param limit how many at most
  public List<Long> between(String tenantId, String signalName, long above, long upTo, int limit) {
    var found = new ArrayList<Long>();
    long fingerprint = fingerprintOf(tenantId, signalName);
    for (long key = above; found.size() < limit; ) {
      key = byName.after(fingerprint, key);
      if (key == 0 || key > upTo) break;
      Start start = rows.get(key).start();
      if (start.signalName().equals(signalName) && start.tenantId().equals(tenantId))
        found.add(key);
    }
    return found;
  }

  private long fingerprintOf(Start start) {
    return fingerprintOf(start.tenantId(), start.signalName());
  }

  private long fingerprintOf(String tenantId, String signalName) {
    return fingerprints.and(fingerprints.of(signalName), tenantId);
  }

  public void apply(SignalEvent event) {
    switch (event) {
      case SignalBroadcast _ -> {}
      case SubscriptionCreated(long key, _, Start start, Place place) -> {
        rows.begin(new SignalSubscription(key, place, start));
        byName.add(fingerprintOf(start), key);
      }
      case SubscriptionDeleted(long key, _, Start start, _) -> {
        rows.end(key);
        byName.remove(fingerprintOf(start), key);
      }
    }
  }

  @Override
  public void writeIndexEntry(SignalSubscription subscription, StateWriter out) {
    out.writeLong(fingerprintOf(subscription.start()));
  }

  @Override
  public void restoreIndexEntry(
      long key, long processInstanceKey, long definitionKey, StateReader in) {
    byName.add(in.readLong(), key);
  }

  /// Reads what format 5 wrote.
  public void loadFormat5(Place holder, Aggregate owner, StateReader in) {
    long key = in.readLong();
    var start = new Start(in.readInt(), in.readText(), in.readText(), in.readBoolean());
    rows.load(owner, new SignalSubscription(key, holder, start));
  }
}
