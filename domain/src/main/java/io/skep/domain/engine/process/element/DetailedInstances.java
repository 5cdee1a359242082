package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.FingerprintIndex;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.kernel.store.Journal;
import java.util.ArrayList;
import java.util.List;

/// An index by business ID of the process instances that have [InstanceDetails], including evicted
/// ones. While it is empty, a lookup of details loads no instance.
public final class DetailedInstances {
  private final FingerprintIndex keys;
  private final Fingerprints fingerprints;
  private final ElementInstanceTable instances;

  DetailedInstances(Journal journal, Fingerprints fingerprints, ElementInstanceTable instances) {
    this.keys = new FingerprintIndex(journal);
    this.fingerprints = fingerprints;
    this.instances = instances;
  }

  /// The details of a process instance; [InstanceDetails#NONE] for most.
  public InstanceDetails of(long processInstanceKey) {
    if (keys.isEmpty()) return InstanceDetails.NONE;
    return instances.get(processInstanceKey).details();
  }

  /// The process instances with the given business ID, including called instances.
  public List<ElementInstance> withBusinessId(String businessId) {
    var found = new ArrayList<ElementInstance>();
    long fingerprint = fingerprints.of(businessId);
    for (long key = 0; (key = keys.after(fingerprint, key)) != 0; ) {
      ElementInstance root = instances.get(key);
      if (root.details().businessId().equals(businessId)) found.add(root);
    }
    return found;
  }

  /// The entry after a cursor, in an order that is the same on every replica; `null` at the end.
  public FingerprintIndex.Entry after(long fingerprint, long key) {
    return keys.next(fingerprint, key);
  }

  @SuppressWarnings("ReferenceEquality") // NONE is a sentinel
  void add(ElementInstance root) {
    if (root.details() != InstanceDetails.NONE)
      keys.add(fingerprints.of(root.details().businessId()), root.key());
  }

  @SuppressWarnings("ReferenceEquality") // NONE is a sentinel
  void remove(ElementInstance root) {
    if (root.details() != InstanceDetails.NONE)
      keys.remove(fingerprints.of(root.details().businessId()), root.key());
  }

  @SuppressWarnings("ReferenceEquality") // NONE is a sentinel
  void writeIndexEntry(ElementInstance root, StateWriter out) {
    boolean hasDetails = root.details() != InstanceDetails.NONE;
    out.writeBoolean(hasDetails);
    if (hasDetails) out.writeLong(fingerprints.of(root.details().businessId()));
  }

  void restoreIndexEntry(long processInstanceKey, StateReader in) {
    if (in.readBoolean()) keys.add(in.readLong(), processInstanceKey);
  }
}
