package io.skep.domain.engine.process.message;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregate.Kind;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.KeyMap;
import io.skep.domain.engine.kernel.store.Table;
import io.skep.domain.engine.process.message.MessageEvent.*;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Who waits for messages whose correlation key is of this partition. Only
/// [io.skep.domain.engine.State#apply] calls apply.
public final class MessageSubscriptionTable {
  private final Aggregates aggregates;

  /// By the key that this partition has given.
  private final Table<MessageSubscription> rows;

  /// That key by the one that the instance's partition has given.
  private final KeyMap keys;

  /// Those that are free to take a message, by process, in the order in which they were opened.
  private final AddressIndex<String> byAddress;

  /// Those of them that have a business id, by [Address#narrowedTo].
  private final AddressIndex<String> byBusinessId;

  public MessageSubscriptionTable(
      Journal journal, Aggregates aggregates, Fingerprints fingerprints) {
    this.aggregates = aggregates;
    rows = new Table<>(journal, aggregates);
    keys = new KeyMap(journal);
    byAddress = new AddressIndex<>(journal, fingerprints);
    byBusinessId = new AddressIndex<>(journal, fingerprints);
  }

  /// The subscription, or `null` if there is none.
  ///
  /// @param subscriptionKey given by the partition of the instance
  public MessageSubscription get(long subscriptionKey) {
    long key = keys.get(subscriptionKey);
    return key == 0 ? null : rows.get(key);
  }

  /// How many are in memory.
  public int size() {
    return rows.size();
  }

  /// How many there are.
  public long count() {
    return keys.size();
  }

  /// How many are free to take a message.
  public int freeCount() {
    return byAddress.size();
  }

  /// Who is free to take a message: of each process the one that has waited longest, those first
  /// that have waited longer than others.
  ///
  /// @param businessId of the message; empty if it is for anybody
  public List<MessageSubscription> free(Address address, String businessId) {
    var free = new ArrayList<MessageSubscription>();
    for (String process : byAddress.marks(address)) {
      MessageSubscription longest = free(address, businessId, process);
      if (longest != null) free.add(longest);
    }
    free.sort(Comparator.comparingLong(MessageSubscription::key));
    return free;
  }

  /// Who of a process is free to take a message and has waited longest, `null` if nobody is.
  public MessageSubscription free(Address address, String businessId, String bpmnProcessId) {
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

  public void apply(MessageEvent event) {
    switch (event) {
      case SubscriptionCreated(long key, Waiting waiting) -> {
        rows.insert(
            key,
            aggregates.begin(Kind.MESSAGE_SUBSCRIPTION, key),
            new MessageSubscription(key, waiting));
        index(key);
      }
      case MessageCorrelating(
              long key,
              Waiting waiting,
              long messageKey,
              JsonObject variables,
              boolean isNarrowed) -> {
        setMessage(key, messageKey, variables);
        rows.edit(key).isNarrowed = isNarrowed;
        unindex(waiting, key);
      }
      case MessageCorrelated(long key, Waiting waiting, _) -> {
        if (waiting.interrupting() || rows.get(key).closing) {
          remove(key);
        } else {
          setMessage(key, 0, null);
          offer(waiting, key);
        }
      }
      case MessageRejected(long key, _, _) -> remove(key);
      case SubscriptionDeleted(long key, Waiting waiting) -> {
        if (rows.get(key).isFree()) {
          unindex(waiting, key);
          remove(key);
        } else if (rows.get(key).isPaused()) {
          remove(key);
        } else {
          rows.edit(key).closing = true;
        }
      }
      case MessageEvent.SubscriptionPaused(long key, boolean isPaused) -> {
        Waiting waiting = rows.get(key).waiting();
        setMessage(key, isPaused ? MessageSubscription.PAUSED : 0, null);
        if (isPaused) unindex(waiting, key);
        else offer(waiting, key);
      }
      case MessageEvent.SubscriptionMigrated(long key, Waiting waiting) -> {
        MessageSubscription row = rows.edit(key);
        if (row.isFree()) unindex(row.waiting(), key);
        row.migrate(waiting);
        if (row.isFree()) offer(waiting, key);
      }
      case MessageEvent.MessageMigrated _, MessageEvent.StartMigrated _ -> {}
      case MessagePublished _, MessageExpired _, InstanceStarted _, StartReleased _ -> {}
    }
  }

  private void setMessage(long key, long messageKey, JsonObject variables) {
    MessageSubscription row = rows.edit(key);
    row.messageKey = messageKey;
    row.variables = variables;
    row.isNarrowed = false;
  }

  private void offer(Waiting waiting, long key) {
    byAddress.add(waiting.address(), waiting.bpmnProcessId(), key);
    if (!waiting.businessId().isEmpty())
      byBusinessId.add(
          waiting.address().narrowedTo(waiting.businessId()), waiting.bpmnProcessId(), key);
  }

  private void unindex(Waiting waiting, long key) {
    byAddress.remove(waiting.address(), waiting.bpmnProcessId(), key);
    if (!waiting.businessId().isEmpty())
      byBusinessId.remove(
          waiting.address().narrowedTo(waiting.businessId()), waiting.bpmnProcessId(), key);
  }

  private void remove(long key) {
    MessageSubscription gone = rows.remove(key);
    aggregates.end(gone.owner());
    keys.remove(gone.waiting().subscriptionKey());
  }

  public void forget(long key) {
    rows.forget(key);
  }

  public void write(long key, StateWriter out) {
    MessageSubscription row = rows.get(key);
    row.waiting().write(out);
    out.writeLong(row.messageKey).writeBoolean(row.closing);
    if (row.messageKey > 0) out.writeBytes(row.variables.text());
    String businessId = row.waiting().businessId();
    if (!businessId.isEmpty()) out.writeText(businessId).writeBoolean(row.isNarrowed);
  }

  public void load(Aggregate owner, StateReader in) {
    var row = new MessageSubscription(owner.key(), Waiting.read(in));
    row.messageKey = in.readLong();
    row.closing = in.readBoolean();
    if (row.messageKey > 0) row.variables = JsonObject.ofCanonical(in.readBytes());
    if (!in.atEnd()) {
      row.migrate(row.waiting().about(in.readText()));
      row.isNarrowed = in.readBoolean();
    }
    rows.load(owner.key(), owner, row);
  }

  /// Has one be found that was inserted or loaded.
  public void index(long key) {
    MessageSubscription row = rows.get(key);
    Waiting waiting = row.waiting();
    keys.put(waiting.subscriptionKey(), key);
    if (row.isFree()) offer(waiting, key);
  }
}
