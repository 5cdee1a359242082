package io.skep.adapter.rest.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingAnswerTest {
  @Test
  void shouldBeSentBeforeItsConnectionCloses() {
    // given
    var channel = new EmbeddedChannel(new HttpServerKeepAliveHandler());
    var wasOpen = new ArrayList<Boolean>();
    var answer =
        new PendingAnswer(channel, "/", false, () -> wasOpen.add(channel.isOpen())).closing();

    // when
    answer.answer(Response.done());

    // then
    assertEquals(List.of(true), wasOpen);
    assertFalse(channel.isOpen());
  }
}
