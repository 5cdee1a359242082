package io.skep.mover.camunda8.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Endpoint;
import io.skep.mover.skep.SkepApi;
import io.skep.mover.source.Control;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// Suspends and cancels instances of 8.10 or newer, by the same calls as those of Skep.
///
/// @param api at `/v2`
record Suspensions(Endpoint api) implements Control {
  private static final int MAX_LOOKS = 150;
  private static final Duration PAUSE = Duration.ofMillis(200);

  /// Waits until searches show it, and with it all that the instance has done before.
  @Override
  public void suspend(String key) {
    new SkepApi(api).suspend(key);
    for (int look = 0; look < MAX_LOOKS; look++) {
      JsonNode instance = api.find("/process-instances/" + Endpoint.encoded(key));
      if (instance == null || !instance.path("state").asText().equals("ACTIVE")) return;
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  @Override
  public void resume(String key) {
    new SkepApi(api).resume(key);
  }

  @Override
  public void delete(String key) {
    new SkepApi(api).delete(key);
  }
}
