package io.skep.spring.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SkepExceptionTest {
  /// Spring MVC would answer the application's own client with 200.
  @Test
  void shouldNotLookLikeADisconnectOfTheApplicationsClient() {
    var lost = new IOException("no bytes", new EOFException());
    for (SkepException failure :
        List.of(
            new SkepException(0, false, "failed", lost),
            new SkepException(0, false, "failed", new IOException("Broken pipe")),
            new SkepException(503, "Connection reset by peer"))) {
      assertEquals(
          "java.io.IOException: A connection has failed", String.valueOf(failure.getCause()));
      assertNull(failure.getCause().getCause());
    }
  }

  @Test
  void shouldKeepTheOriginalFailure() {
    var refused = new ConnectException();

    var failure = new SkepException(0, false, "failed", refused);

    assertEquals(List.of(refused), List.of(failure.getCause().getSuppressed()));
    assertFalse(failure.mayHaveRun());
    assertTrue(new SkepException(0, false, "failed", new EOFException()).mayHaveRun());
  }
}
