package io.skep.partition.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Somebody who has asked for something, and what they were told.
public final class Asker implements Reply.Listener {
  private final List<Reply> replies = new CopyOnWriteArrayList<>();

  /// It has given up.
  public boolean gone;

  /// How much longer it waits.
  public long leftMs = Long.MAX_VALUE;

  @Override
  public long leftMs() {
    return leftMs;
  }

  @Override
  public void onReply(Reply reply) {
    replies.add(reply);
  }

  @Override
  public boolean isWaiting() {
    return !gone && !isTold();
  }

  public boolean isTold() {
    return !replies.isEmpty();
  }

  public int timesTold() {
    return replies.size();
  }

  /// The one reply.
  public Reply reply() {
    assertEquals(1, replies.size(), replies::toString);
    return replies.getFirst();
  }

  public Answer answer() {
    return assertInstanceOf(Reply.Answered.class, reply()).answer();
  }

  public Reply.Reason refusal() {
    return assertInstanceOf(Reply.Refused.class, reply()).reason();
  }

  public PartitionResponse response() {
    return assertInstanceOf(Reply.Answered.class, reply()).response();
  }
}
