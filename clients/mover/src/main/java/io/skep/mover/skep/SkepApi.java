package io.skep.mover.skep;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Refusal;
import io.skep.api.model.ProcessInstance;
import io.skep.mover.source.Control;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The calls for single instances of a Skep, whether it is the source or the target.
///
/// @param api at `/v2`
public record SkepApi(Endpoint api) implements Control {
  private static final int MAX_TRIES = 50;
  private static final Duration PAUSE = Duration.ofMillis(100);

  /// A root instance in the instance format.
  ///
  /// @param source the name by which the result calls the cluster
  /// @return `null` if it does not run
  public @Nullable ObjectNode export(String key, String source) {
    String path = path(key, "export") + "?source=" + Endpoint.encoded(source);
    for (int tries = 1; ; tries++) {
      try {
        return (ObjectNode) api.get(path);
      } catch (Refusal e) {
        if (e.status() == 404) return null;
        // A message or a signal is halfway into it.
        if (e.status() != 409 || tries == MAX_TRIES) throw new ClientException(e.detail(), e);
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
  }

  /// Whether the history says that it has run to its end.
  public boolean isCompleted(String key) {
    var found = api.find("/process-instances/" + Endpoint.encoded(key));
    return found != null && new ProcessInstance(found).state().equals("COMPLETED");
  }

  @Override
  public void suspend(String key) {
    change(key, "suspension");
  }

  @Override
  public void resume(String key) {
    change(key, "resumption");
  }

  @Override
  public void delete(String key) {
    change(key, "cancellation");
  }

  private void change(String key, String call) {
    try {
      api.post(path(key, call), Json.object());
    } catch (Refusal e) {
      if (e.status() != 404 && e.status() != 409) throw e;
    }
  }

  private static String path(String key, String call) {
    return "/process-instances/" + Endpoint.encoded(key) + "/" + call;
  }
}
