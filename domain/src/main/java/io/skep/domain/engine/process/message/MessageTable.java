package io.skep.domain.engine.process.message;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregate.Kind;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.FingerprintIndex;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.kernel.store.IndexedTable;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.Table;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.message.MessageEvent.*;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Published messages that are kept, by key. Only [io.skep.domain.engine.State#apply] calls apply.
public final class MessageTable implements IndexedTable {
  private final Aggregates aggregates;
  private final Table<Message> rows;

  /// Those without a business id, by who has had them, in the order of their publishing.
  private final AddressIndex<List<String>> byAddress;

  /// Those with a business id, likewise.
  private final AddressIndex<List<String>> narrowed;

  /// Those again, by [Address#narrowedTo].
  private final AddressIndex<List<String>> byBusinessId;

  /// Those with an ID, by that and their address; and those that have moved here, by their key.
  private final FingerprintIndex byId;

  private final Fingerprints fingerprints;
  private final DueIndex due;

  public MessageTable(
      Journal journal, Aggregates aggregates, Fingerprints fingerprints, DueIndex due) {
    this.aggregates = aggregates;
    rows = new Table<>(journal, aggregates);
    byAddress = new AddressIndex<>(journal, fingerprints);
    narrowed = new AddressIndex<>(journal, fingerprints);
    byBusinessId = new AddressIndex<>(journal, fingerprints);
    byId = new FingerprintIndex(journal);
    this.fingerprints = fingerprints;
    this.due = due;
  }

  /// The message, or `null` if it is not kept.
  public Message get(long key) {
    Message message = rows.get(key);
    if (message != null || byId.isEmpty()) return message;
    long fingerprint = fingerprintOf(key);
    for (long rowKey = 0; (rowKey = byId.after(fingerprint, rowKey)) != 0; )
      if (rows.get(rowKey).key() == key) return rows.get(rowKey);
    return null;
  }

  /// The message with a [Message#rowKey], or `null`.
  Message row(long rowKey) {
    return rows.get(rowKey);
  }

  private long fingerprintOf(long messageKey) {
    return fingerprints.and(0, messageKey);
  }

  /// How many are in memory.
  public int size() {
    return rows.size();
  }

  /// How many are kept.
  public int count() {
    return byAddress.size() + narrowed.size();
  }

  /// The oldest message at an address that instances of a process may have, `null` if there is
  /// none.
  ///
  /// @param nowMs whatever is over by then is left out
  /// @param afterKey a [Message#rowKey]; 0 for the oldest of all
  public Message oldest(Address address, String bpmnProcessId, long nowMs, long afterKey) {
    for (long key = afterKey; (key = nextFor(bpmnProcessId, address, key)) != 0; ) {
      Message message = rows.get(key);
      if (message.isLive(nowMs)
          && message.isFor(bpmnProcessId)
          && message.content().address().equals(address)) return message;
    }
    return null;
  }

  /// The oldest message that a subscription may have, `null` if there is none.
  ///
  /// @param nowMs whatever is over by then is left out
  Message oldestFor(Waiting waiting, long nowMs) {
    Address address = waiting.address();
    String businessId = waiting.businessId();
    Predicate<List<String>> isUntaken = takers -> !takers.contains(waiting.bpmnProcessId());
    for (long key = 0; ; ) {
      long own =
          businessId.isEmpty()
              ? 0
              : byBusinessId.after(address.narrowedTo(businessId), isUntaken, key);
      key = lower(byAddress.after(address, isUntaken, key), own);
      if (key == 0) return null;
      Message message = rows.get(key);
      MessageContent content = message.content();
      if (message.isLiveFor(waiting, nowMs)
          && message.isFor(waiting.bpmnProcessId())
          && content.address().equals(address)
          && (content.businessId().isEmpty() || content.businessId().equals(businessId)))
        return message;
    }
  }

  /// Of two keys, of which 0 is none.
  private static long lower(long one, long other) {
    return one == 0 || (other != 0 && other < one) ? other : one;
  }

  /// Keys of the kept messages at an address that one process has had and another has not.
  List<Long> givenToOnly(Address address, String bpmnProcessId, String otherId) {
    var keys = new ArrayList<Long>();
    for (long key = 0; (key = nextFor(otherId, address, key)) != 0; ) {
      Message message = rows.get(key);
      if (!message.isFor(bpmnProcessId)
          && message.isFor(otherId)
          && message.content().address().equals(address)) keys.add(message.key());
    }
    return keys;
  }

  private long nextFor(String bpmnProcessId, Address address, long above) {
    Predicate<List<String>> isUntaken = takers -> !takers.contains(bpmnProcessId);
    long plain = byAddress.after(address, isUntaken, above);
    return narrowed.size() == 0 ? plain : lower(plain, narrowed.after(address, isUntaken, above));
  }

  /// Whether a message with this id is kept.
  public boolean hasId(Address address, String messageId) {
    long fingerprint = fingerprintOf(address, messageId);
    for (long key = 0; (key = byId.after(fingerprint, key)) != 0; ) {
      MessageContent content = rows.get(key).content();
      if (rows.get(key).reviewAtMs != 0) continue;
      if (content.messageId().equals(messageId) && content.address().equals(address)) return true;
    }
    return false;
  }

  private long fingerprintOf(Address address, String messageId) {
    long fingerprint = fingerprints.of(messageId);
    fingerprint = fingerprints.and(fingerprint, address.correlationKey());
    fingerprint = fingerprints.and(fingerprint, address.messageName());
    return fingerprints.and(fingerprint, address.tenantId());
  }

  public void apply(MessageEvent event) {
    switch (event) {
      case MessagePublished(long key, MessageContent content) -> {
        rows.insert(key, aggregates.begin(Kind.MESSAGE, key), new Message(key, key, content));
        index(key);
      }
      case MessageArrived(long rowKey, long key, MessageContent content, List<String> takers) -> {
        var message = new Message(key, rowKey, content);
        takers.forEach(message::take);
        if (!content.isKept()) message.reviewAtMs = content.deadlineMs();
        rows.insert(rowKey, aggregates.begin(Kind.MESSAGE, rowKey), message);
        index(rowKey);
      }
      case MessageLeft(long key) -> remove(key);
      case MessageExpired(long key, _) -> remove(key);
      case MessageEvent.MessageRetained(long key, long reviewAtMs) -> {
        Message message = rows.edit(get(key).rowKey());
        unschedule(message);
        message.reviewAtMs = reviewAtMs;
        due.add(reviewAtMs, DueIndex.Kind.MESSAGE, message.rowKey());
      }
      case MessageCorrelating(_, Waiting waiting, long messageKey, _, _) -> {
        if (get(messageKey) != null)
          changeTakers(messageKey, message -> message.take(waiting.bpmnProcessId()));
      }
      case MessageRejected(_, Waiting waiting, long messageKey) -> {
        if (get(messageKey) != null)
          changeTakers(messageKey, message -> message.giveBack(waiting.bpmnProcessId()));
      }
      case MessageQueued(_, Waiting waiting, QueuedMessage queued) -> {
        if (get(queued.messageKey()) != null)
          changeTakers(queued.messageKey(), message -> message.take(waiting.bpmnProcessId()));
      }
      case MessageDequeued(_, Waiting waiting, long messageKey) -> {
        if (get(messageKey) != null)
          changeTakers(messageKey, message -> message.giveBack(waiting.bpmnProcessId()));
      }
      case InstanceStarted started -> {
        // It may have expired while its business id was claimed.
        if (get(started.messageKey()) != null)
          changeTakers(
              started.messageKey(),
              message -> message.take(started.subscription().bpmnProcessId()));
      }
      case MessageEvent.MessageMigrated(long key, String bpmnProcessId) ->
          changeTakers(key, message -> message.take(bpmnProcessId));
      case MessageEvent.SubscriptionMigrated _,
          MessageEvent.SubscriptionPaused _,
          MessageEvent.StartMigrated _,
          Moved _ -> {}
      case SubscriptionCreated _, MessageCorrelated _, SubscriptionDeleted _, StartReleased _ -> {}
    }
  }

  private void remove(long key) {
    long rowKey = get(key).rowKey();
    Message gone = rows.remove(rowKey);
    aggregates.end(gone.owner());
    withdraw(gone);
    MessageContent content = gone.content();
    if (!content.messageId().isEmpty())
      byId.remove(fingerprintOf(content.address(), content.messageId()), rowKey);
    if (isAlias(gone)) byId.remove(fingerprintOf(gone.key()), rowKey);
    unschedule(gone);
  }

  private void unschedule(Message message) {
    if (message.dueAtMs() != 0)
      due.remove(message.dueAtMs(), DueIndex.Kind.MESSAGE, message.rowKey());
  }

  /// Whether a message needs an entry by its key, besides the one by its ID.
  private boolean isAlias(Message message) {
    MessageContent content = message.content();
    return message.key() != message.rowKey()
        && (content.messageId().isEmpty()
            || fingerprintOf(content.address(), content.messageId())
                != fingerprintOf(message.key()));
  }

  private void changeTakers(long key, Consumer<Message> change) {
    Message message = rows.edit(get(key).rowKey());
    withdraw(message);
    change.accept(message);
    offer(message);
  }

  private void offer(Message message) {
    Address address = message.content().address();
    String businessId = message.content().businessId();
    (businessId.isEmpty() ? byAddress : narrowed).add(address, message.takers(), message.rowKey());
    if (!businessId.isEmpty())
      byBusinessId.add(address.narrowedTo(businessId), message.takers(), message.rowKey());
  }

  private void withdraw(Message message) {
    Address address = message.content().address();
    String businessId = message.content().businessId();
    (businessId.isEmpty() ? byAddress : narrowed)
        .remove(address, message.takers(), message.rowKey());
    if (!businessId.isEmpty())
      byBusinessId.remove(address.narrowedTo(businessId), message.takers(), message.rowKey());
  }

  private void index(long key) {
    Message message = rows.get(key);
    MessageContent content = message.content();
    offer(message);
    if (!content.messageId().isEmpty())
      byId.add(fingerprintOf(content.address(), content.messageId()), key);
    if (isAlias(message)) byId.add(fingerprintOf(message.key()), key);
    if (message.dueAtMs() != 0) due.add(message.dueAtMs(), DueIndex.Kind.MESSAGE, key);
  }

  @Override
  public void writeIndexEntry(long key, StateWriter out) {
    Message message = rows.get(key);
    MessageContent content = message.content();
    Address address = content.address();
    out.writeInt(message.takers().size());
    message.takers().forEach(out::writeText);
    out.writeBoolean(content.businessId().isEmpty());
    if (content.businessId().isEmpty()) {
      byAddress.writeIndexEntry(address, out);
    } else {
      narrowed.writeIndexEntry(address, out);
      byBusinessId.writeIndexEntry(address.narrowedTo(content.businessId()), out);
    }
    out.writeBoolean(!content.messageId().isEmpty());
    if (!content.messageId().isEmpty()) out.writeLong(fingerprintOf(address, content.messageId()));
    out.writeBoolean(message.dueAtMs() != 0);
    if (message.dueAtMs() != 0) out.writeLong(message.dueAtMs());
    if (isAlias(message)) out.writeLong(fingerprintOf(message.key()));
  }

  @Override
  public void restoreIndexEntry(long key, StateReader in) {
    var processIds = new String[in.readCount()];
    for (int i = 0; i < processIds.length; i++) processIds[i] = in.readText();
    List<String> takers = List.of(processIds);
    if (in.readBoolean()) {
      byAddress.restoreIndexEntry(takers, key, in);
    } else {
      narrowed.restoreIndexEntry(takers, key, in);
      byBusinessId.restoreIndexEntry(takers, key, in);
    }
    if (in.readBoolean()) byId.add(in.readLong(), key);
    if (in.readBoolean()) due.add(in.readLong(), DueIndex.Kind.MESSAGE, key);
    if (!in.atEnd()) byId.add(in.readLong(), key);
  }

  public void forget(long key) {
    rows.forget(key);
  }

  /// Whether a row has come with its slot, and is stored with the message's key.
  public boolean hasMoved(long rowKey) {
    return rows.get(rowKey).key() != rowKey;
  }

  public void write(long key, StateWriter out) {
    Message message = rows.get(key);
    if (hasMoved(key)) out.writeLong(message.key());
    message.content().write(out);
    out.writeInt(message.takers().size());
    message.takers().forEach(out::writeText);
    String businessId = message.content().businessId();
    TraceContext trace = message.content().trace();
    boolean isRetained = message.reviewAtMs != 0;
    if (!businessId.isEmpty() || trace != null || isRetained) out.writeText(businessId);
    if (trace != null || isRetained) RecordForm.of(TraceContext.class).write(trace, out);
    if (isRetained) out.writeLong(message.reviewAtMs);
  }

  public void load(Aggregate owner, boolean hasMoved, StateReader in) {
    long key = hasMoved ? in.readLong() : owner.key();
    MessageContent content = MessageContent.read(in);
    var takers = new String[in.readCount()];
    for (int i = 0; i < takers.length; i++) takers[i] = in.readText();
    if (!in.atEnd()) {
      String businessId = in.readText();
      content =
          content.with(businessId, in.atEnd() ? null : RecordForm.of(TraceContext.class).read(in));
    }
    var message = new Message(key, owner.key(), content);
    if (!in.atEnd()) message.reviewAtMs = in.readLong();
    for (String taker : takers) message.take(taker);
    rows.load(owner.key(), owner, message);
  }
}
