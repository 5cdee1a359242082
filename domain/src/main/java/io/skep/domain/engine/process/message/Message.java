package io.skep.domain.engine.process.message;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.kernel.store.Row;
import io.skep.domain.engine.process.queue.Moment;
import java.util.ArrayList;
import java.util.List;

/// A published message while it is kept.
public final class Message extends Row {
  private final long key;
  private final long rowKey;
  private final MessageContent content;

  /// Processes to which it was given, by id: each gets it once. Never changes itself.
  private List<String> takers = List.of();

  /// When a message that is retained beyond its time to live is reviewed, epoch milliseconds; 0 for
  /// any other.
  long reviewAtMs;

  Message(long key, long rowKey, MessageContent content) {
    this.key = key;
    this.rowKey = rowKey;
    this.content = content;
  }

  public long key() {
    return key;
  }

  /// The key of its aggregate, which indexes use. It differs from [#key] if its slot has moved.
  public long rowKey() {
    return rowKey;
  }

  public MessageContent content() {
    return content;
  }

  /// The ids of the processes to which it was given.
  public List<String> takers() {
    return takers;
  }

  /// Whether it is kept still. Its end is seen to a little later than it comes.
  boolean isLive(long nowMs) {
    return content.deadlineMs() > nowMs;
  }

  /// Whether a subscription may have it: it is live, or was when a delayed subscription would have
  /// been open.
  boolean isLiveFor(Waiting waiting, long nowMs) {
    if (isLive(nowMs)) return true;
    Moment since = waiting.since();
    if (since == null) return false;
    // Within a millisecond, a subscription from another partition would not have arrived in time.
    boolean isLocal = Routing.ofKey(waiting.subscriptionKey()) == Routing.ofKey(rowKey);
    return isLive(since.atMs()) || (isLocal && moment().isAfter(since));
  }

  /// When it was published.
  Moment moment() {
    return new Moment(content.publishedAtMs(), rowKey, false);
  }

  /// When it expires or is reviewed, epoch milliseconds; 0 if it ends with the turn that has
  /// published it.
  public long dueAtMs() {
    if (reviewAtMs != 0) return reviewAtMs;
    return content.isKept() ? content.deadlineMs() : 0;
  }

  /// Whether instances of a process may have it.
  public boolean isFor(String bpmnProcessId) {
    return !takers.contains(bpmnProcessId);
  }

  void take(String bpmnProcessId) {
    var more = new ArrayList<>(takers);
    more.add(bpmnProcessId);
    takers = List.copyOf(more);
  }

  void giveBack(String bpmnProcessId) {
    takers = takers.stream().filter(taker -> !taker.equals(bpmnProcessId)).toList();
  }
}
