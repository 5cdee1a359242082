package io.skep.domain.engine.process.message;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregate.Kind;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.kernel.store.IndexedTable;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.KeyMap;
import io.skep.domain.engine.kernel.store.Table;
import io.skep.domain.engine.process.message.MessageEvent.*;
import io.skep.domain.engine.process.queue.Moment;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.LongConsumer;

/// Who waits for messages whose correlation key is of this partition. Only
/// [io.skep.domain.engine.State#apply] calls apply.
public final class MessageSubscriptionTable implements IndexedTable {
  private final Aggregates aggregates;

  /// By the key that this partition has given.
  private final Table<MessageSubscription> rows;

  /// That key by the one that the instance's partition has given.
  private final KeyMap keys;

  /// Those that are free to take a message.
  private final SubscriptionIndex free;

  /// Those that queue a new message.
  private final SubscriptionIndex queuing;

  public MessageSubscriptionTable(
      Journal journal, Aggregates aggregates, Fingerprints fingerprints) {
    this.aggregates = aggregates;
    rows = new Table<>(journal, aggregates);
    keys = new KeyMap(journal);
    free = new SubscriptionIndex(rows, journal, fingerprints);
    queuing = new SubscriptionIndex(rows, journal, fingerprints);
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
    return free.size();
  }

  /// Who is free to take a message: of each process the one that has waited longest, those first
  /// that have waited longer than others.
  ///
  /// @param businessId of the message; empty if it is for anybody
  public List<MessageSubscription> free(Address address, String businessId) {
    var found = new ArrayList<MessageSubscription>();
    for (String process : free.processes(address)) {
      MessageSubscription longest = free(address, businessId, process);
      if (longest != null) found.add(longest);
    }
    found.sort(Comparator.comparingLong(MessageSubscription::rowKey));
    return found;
  }

  /// Who of a process is free to take a message and has waited longest, `null` if nobody is.
  public MessageSubscription free(Address address, String businessId, String bpmnProcessId) {
    return free.oldest(address, businessId, bpmnProcessId);
  }

  /// Like [#free(Address, String)], but includes the subscriptions that would queue the message.
  List<MessageSubscription> open(Address address, String businessId) {
    if (queuing.size() == 0) return free(address, businessId);
    var processes = new HashSet<>(free.processes(address));
    processes.addAll(queuing.processes(address));
    var found = new ArrayList<MessageSubscription>();
    for (String process : processes) {
      MessageSubscription oldest = open(address, businessId, process);
      if (oldest != null) found.add(oldest);
    }
    found.sort(Comparator.comparingLong(MessageSubscription::rowKey));
    return found;
  }

  /// The oldest subscription of a process that would take or queue a message, or `null`.
  MessageSubscription open(Address address, String businessId, String bpmnProcessId) {
    MessageSubscription one = free.oldest(address, businessId, bpmnProcessId);
    MessageSubscription other = queuing.oldest(address, businessId, bpmnProcessId);
    return one == null || (other != null && other.rowKey() < one.rowKey()) ? other : one;
  }

  /// The subscription with a [MessageSubscription#rowKey], or `null`.
  MessageSubscription row(long rowKey) {
    return rows.get(rowKey);
  }

  /// Gives the keys of all rows, in no order.
  public void forEachKey(LongConsumer rowKeys) {
    keys.forEachValue(rowKeys);
  }

  public void apply(MessageEvent event) {
    switch (event) {
      case SubscriptionCreated(long key, Waiting waiting) ->
          insert(new MessageSubscription(key, key, waiting));
      case MessageCorrelating(
              _,
              Waiting waiting,
              long messageKey,
              var variables,
              boolean isNarrowed) -> {
        long key = rowKeyOf(waiting);
        setMessage(key, messageKey, variables);
        rows.edit(key).isNarrowed = isNarrowed;
      }
      case MessageQueued(_, Waiting waiting, QueuedMessage message) ->
          rows.edit(rowKeyOf(waiting)).enqueue(message);
      case MessageDequeued(_, Waiting waiting, long messageKey) ->
          rows.edit(rowKeyOf(waiting)).dequeue(messageKey);
      case MessageCorrelated(_, Waiting waiting, _) -> {
        long key = rowKeyOf(waiting);
        if (waiting.interrupting() || rows.get(key).closing) remove(key);
        else setMessage(key, 0, null);
      }
      case MessageRejected(_, Waiting waiting, _) -> remove(rowKeyOf(waiting));
      case SubscriptionDeleted(_, Waiting waiting) -> {
        long key = rowKeyOf(waiting);
        if (rows.get(key).isFree() || rows.get(key).isPaused()) {
          remove(key);
        } else {
          unindex(rows.get(key));
          rows.edit(key).closing = true;
        }
      }
      case MessageEvent.SubscriptionPaused(long key, boolean isPaused) ->
          setMessage(key, isPaused ? MessageSubscription.PAUSED : 0, null);
      case MessageEvent.SubscriptionMigrated(_, Waiting waiting) -> {
        MessageSubscription row = rows.edit(rowKeyOf(waiting));
        unindex(row);
        row.migrate(waiting);
        offer(row);
      }
      case SubscriptionArrived(long rowKey, MovedSubscription moved) -> {
        var row = new MessageSubscription(moved.key(), rowKey, moved.waiting());
        row.messageKey = moved.messageKey();
        row.variables = moved.messageKey() > 0 ? moved.variables() : null;
        row.isNarrowed = moved.isNarrowed();
        row.closing = moved.closing();
        insert(row);
      }
      case QueuedArrived(_, long subscriptionKey, QueuedMessage message) ->
          rows.edit(keys.get(subscriptionKey)).enqueue(message);
      case SubscriptionLeft(long rowKey) -> remove(rowKey);
      case MessageEvent.MessageMigrated _, MessageEvent.StartMigrated _, Moved _ -> {}
      case MessageEvent.MessageRetained _ -> {}
      case MessagePublished _, MessageExpired _, InstanceStarted _, StartReleased _ -> {}
    }
  }

  private long rowKeyOf(Waiting waiting) {
    return keys.get(waiting.subscriptionKey());
  }

  private void insert(MessageSubscription row) {
    rows.insert(row.rowKey(), aggregates.begin(Kind.MESSAGE_SUBSCRIPTION, row.rowKey()), row);
    keys.put(row.waiting().subscriptionKey(), row.rowKey());
    offer(row);
  }

  private void setMessage(long key, long messageKey, JsonObject variables) {
    MessageSubscription row = rows.edit(key);
    unindex(row);
    row.messageKey = messageKey;
    row.variables = variables;
    row.isNarrowed = false;
    offer(row);
  }

  private void offer(MessageSubscription row) {
    if (row.isFree()) free.add(row.waiting(), row.rowKey());
    else if (row.isQueuing()) queuing.add(row.waiting(), row.rowKey());
  }

  private void unindex(MessageSubscription row) {
    if (row.isFree()) free.remove(row.waiting(), row.rowKey());
    else if (row.isQueuing()) queuing.remove(row.waiting(), row.rowKey());
  }

  private void remove(long key) {
    MessageSubscription gone = rows.remove(key);
    unindex(gone);
    aggregates.end(gone.owner());
    keys.remove(gone.waiting().subscriptionKey());
  }

  public void forget(long key) {
    rows.forget(key);
  }

  /// Whether a row has come with its slot, and is stored with the subscription's key.
  public boolean hasMoved(long rowKey) {
    return rows.get(rowKey).key() != rowKey;
  }

  public void write(long key, StateWriter out) {
    MessageSubscription row = rows.get(key);
    if (hasMoved(key)) out.writeLong(row.key());
    row.waiting().write(out);
    out.writeLong(row.messageKey).writeBoolean(row.closing);
    if (row.messageKey > 0) out.writeBytes(row.variables.text());
    String businessId = row.waiting().businessId();
    Moment since = row.waiting().since();
    if (!businessId.isEmpty() || !row.queue().isEmpty() || since != null)
      out.writeText(businessId).writeBoolean(row.isNarrowed);
    for (QueuedMessage message : row.queue())
      RecordForm.of(QueuedMessage.class).write(message, out);
    if (since == null) return;
    // A null ends the queue.
    RecordForm.of(QueuedMessage.class).write(null, out);
    RecordForm.of(Moment.class).write(since, out);
  }

  public void load(Aggregate owner, boolean hasMoved, StateReader in) {
    long key = hasMoved ? in.readLong() : owner.key();
    var row = new MessageSubscription(key, owner.key(), Waiting.read(in));
    row.messageKey = in.readLong();
    row.closing = in.readBoolean();
    if (row.messageKey > 0) row.variables = JsonObject.ofCanonical(in.readBytes());
    if (!in.atEnd()) {
      row.migrate(row.waiting().about(in.readText()));
      row.isNarrowed = in.readBoolean();
    }
    while (!in.atEnd()) {
      QueuedMessage message = RecordForm.of(QueuedMessage.class).read(in);
      if (message != null) row.enqueue(message);
      else row.migrate(row.waiting().since(RecordForm.of(Moment.class).read(in)));
    }
    rows.load(owner.key(), owner, row);
  }

  @Override
  public void writeIndexEntry(long key, StateWriter out) {
    MessageSubscription row = rows.get(key);
    out.writeLong(row.waiting().subscriptionKey()).writeBoolean(row.isFree());
    if (row.isFree()) free.writeIndexEntry(row.waiting(), out);
    else if (row.isQueuing()) queuing.writeIndexEntry(row.waiting(), out);
  }

  @Override
  public void restoreIndexEntry(long key, StateReader in) {
    keys.put(in.readLong(), key);
    if (in.readBoolean()) free.restoreIndexEntry(key, in);
    else if (!in.atEnd()) queuing.restoreIndexEntry(key, in);
  }
}
