package org.apache.ratis.grpc.util;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.apache.ratis.grpc.util.ResponseNotifyClientInterceptor.NOT_PENDING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.junit.jupiter.api.Test;

class ResponseNotifyClientInterceptorTest {
  private final List<Object> notified = new ArrayList<>();
  private final List<String> handled = new ArrayList<>();

  @Test
  void shouldDeliverAnEarlyResponseOnceItsRequestIsRegistered() {
    failingTwiceWith(NOT_PENDING).onMessage("response");

    assertEquals(List.of("response"), handled);
    assertEquals(List.of("response"), notified);
  }

  @Test
  void shouldPassOnOtherFailures() {
    ClientCall.Listener<String> listener = failingTwiceWith("another");

    assertThrows(NullPointerException.class, () -> listener.onMessage("response"));
    assertEquals(List.of(), handled);
  }

  @Test
  void shouldKnowTheMessageOfRatisHandler() throws IOException {
    try (var handler =
        GrpcLogAppender.class.getResourceAsStream(
            "GrpcLogAppender$InstallSnapshotResponseHandler.class")) {
      assertTrue(new String(handler.readAllBytes(), ISO_8859_1).contains(NOT_PENDING));
    }
  }

  private ClientCall.Listener<String> failingTwiceWith(String message) {
    return new ResponseNotifyClientInterceptor(notified::add)
        .listenerFor(
            new ClientCall.Listener<>() {
              private int calls;

              @Override
              public void onMessage(String response) {
                if (++calls <= 2) throw new NullPointerException(message);
                handled.add(response);
              }
            });
  }
}
