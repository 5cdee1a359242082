package io.skep.domain.engine.process.message;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.Table;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds message subscriptions by address and process, in the order in which they were opened.
@NullMarked
final class SubscriptionIndex {
  private final Table<MessageSubscription> rows;
  private final AddressIndex<String> byAddress;

  /// The subscriptions that have a business ID, by [Address#narrowedTo].
  private final AddressIndex<String> byBusinessId;

  SubscriptionIndex(Table<MessageSubscription> rows, Journal journal, Fingerprints fingerprints) {
    this.rows = rows;
    byAddress = new AddressIndex<>(journal, fingerprints);
    byBusinessId = new AddressIndex<>(journal, fingerprints);
  }

  int size() {
    return byAddress.size();
  }

  /// The IDs of the processes that have a subscription to the address's message name.
  Set<String> processes(Address address) {
    return byAddress.marks(address);
  }

  /// The oldest subscription of a process, or `null` if it has none.
  ///
  /// @param businessId of the message; empty if any instance can take it
  @Nullable MessageSubscription oldest(Address address, String businessId, String bpmnProcessId) {
    boolean isForAnybody = businessId.isEmpty();
    AddressIndex<String> index = isForAnybody ? byAddress : byBusinessId;
    Address at = isForAnybody ? address : address.narrowedTo(businessId);
    for (long key = 0; (key = index.after(at, bpmnProcessId::equals, key)) != 0; ) {
      MessageSubscription subscription = rows.get(key);
      Waiting waiting = subscription.waiting();
      if (waiting.bpmnProcessId().equals(bpmnProcessId)
          && waiting.address().equals(address)
          && (isForAnybody || waiting.businessId().equals(businessId))) return subscription;
    }
    return null;
  }

  void add(Waiting waiting, long key) {
    byAddress.add(waiting.address(), waiting.bpmnProcessId(), key);
    if (!waiting.businessId().isEmpty())
      byBusinessId.add(
          waiting.address().narrowedTo(waiting.businessId()), waiting.bpmnProcessId(), key);
  }

  void remove(Waiting waiting, long key) {
    byAddress.remove(waiting.address(), waiting.bpmnProcessId(), key);
    if (!waiting.businessId().isEmpty())
      byBusinessId.remove(
          waiting.address().narrowedTo(waiting.businessId()), waiting.bpmnProcessId(), key);
  }

  void writeIndexEntry(Waiting waiting, StateWriter out) {
    byAddress.writeIndexEntry(waiting.address(), out.writeText(waiting.bpmnProcessId()));
    out.writeBoolean(!waiting.businessId().isEmpty());
    if (!waiting.businessId().isEmpty())
      byBusinessId.writeIndexEntry(waiting.address().narrowedTo(waiting.businessId()), out);
  }

  void restoreIndexEntry(long key, StateReader in) {
    String bpmnProcessId = in.readText();
    byAddress.restoreIndexEntry(bpmnProcessId, key, in);
    if (in.readBoolean()) byBusinessId.restoreIndexEntry(bpmnProcessId, key, in);
  }
}
