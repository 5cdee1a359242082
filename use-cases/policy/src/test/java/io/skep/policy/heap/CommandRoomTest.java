package io.skep.policy.heap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.skep.domain.engine.Answer;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandRoomTest {
  private static final long MB = 1 << 20;

  private final CommandRoom room = new CommandRoom(60 * MB);
  private final List<Reply> replies = new ArrayList<>();
  private final Reply.Listener client = replies::add;

  @Test
  void shouldAdmitOneOfAnySizeAndTheNextOnceItIsAnswered() {
    // given
    Reply.Listener first = room.admit(100 * MB, client);

    // then
    assertNull(room.admit(MB, client));
    assertEquals(Reply.Reason.RESOURCE_EXHAUSTED, ((Reply.Refused) replies.getFirst()).reason());
    first.onReply(new Reply.Answered(new Answer.Done(1)));
    assertEquals(2, replies.size());
    assertNotNull(room.admit(100 * MB, client));
  }

  @Test
  void shouldShowTimeoutOfLargeCommand() {
    // given
    var timedOut =
        new Reply.Listener() {
          @Override
          public void onReply(Reply reply) {}

          @Override
          public boolean isWaiting() {
            return false;
          }

          @Override
          public long leftMs() {
            return -5;
          }
        };

    // when
    Reply.Listener admitted = room.admit(MB, timedOut);

    // then
    assertEquals(-5, admitted.leftMs());
    assertFalse(admitted.isWaiting());
  }

  @Test
  void shouldAdmitSmallerCommandsBesideALargeOneUpToTheirReserve() {
    // given
    assertNotNull(room.admit(100 * MB, client));

    // then
    for (int i = 0; i < 10; i++) assertNotNull(room.admit(MB / 2, client));
    assertNull(room.admit(MB / 2, client));
    assertSame(client, room.admit(1_000, client));
  }
}
