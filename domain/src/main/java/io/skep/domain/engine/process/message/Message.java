package io.skep.domain.engine.process.message;

import io.skep.domain.engine.kernel.store.Row;
import java.util.ArrayList;
import java.util.List;

/// A published message while it is kept.
public final class Message extends Row {
  private final long key;
  private final long rowKey;
  private final MessageContent content;

  /// Processes to which it was given, by id: each gets it once. Never changes itself.
  private List<String> takers = List.of();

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
