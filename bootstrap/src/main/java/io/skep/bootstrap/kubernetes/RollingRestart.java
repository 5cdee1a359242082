package io.skep.bootstrap.kubernetes;

import io.skep.api.ClientException;
import io.skep.bootstrap.kubernetes.BrokerPods.Pod;
import io.skep.bootstrap.kubernetes.BrokerPods.State;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Replaces the outdated brokers one at a time, each only while all others are healthy. Kubernetes'
/// own rolling update would also stop a broker while another one is down.
final class RollingRestart {
  private final BrokerPods pods;
  private final Consumer<String> log;
  private boolean hasBegun;
  private int restarts;
  private String obstacle = "";

  RollingRestart(BrokerPods pods, Consumer<String> log) {
    this.pods = pods;
    this.log = log;
  }

  /// @param patience how long to wait for each broker
  /// @throws ClientException if that is not enough, or Kubernetes refuses a request
  void run(Duration pause, Duration patience) throws InterruptedException {
    long sinceNanos = System.nanoTime();
    for (int seen = restarts; !step(); Thread.sleep(pause)) {
      if (restarts > seen) sinceNanos = System.nanoTime();
      else if (System.nanoTime() - sinceNanos > patience.toNanos())
        throw new ClientException(
            "The restart is not complete: %s. Fix that, and upgrade the release again"
                .formatted(obstacle));
      seen = restarts;
    }
  }

  /// Looks at the pods once, and deletes what is safe to delete.
  ///
  /// @return whether the restart is complete
  boolean step() throws InterruptedException {
    try {
      return act(pods.read());
    } catch (IOException e) {
      waitFor(ClientException.reason(e));
      return false;
    }
  }

  private boolean act(List<Pod> all) throws IOException, InterruptedException {
    List<Pod> outdated = all.stream().filter(Pod::isOutdated).toList();
    List<Pod> impaired = all.stream().filter(pod -> pod.state() != State.HEALTHY).toList();
    if (outdated.isEmpty() && (!hasBegun || impaired.isEmpty())) {
      log.accept("No broker has an earlier image or earlier settings");
      return true;
    }
    // They serve no client, and may need the new values to get ready. A restore can take hours.
    if (!hasBegun && all.stream().allMatch(pod -> pod.state().compareTo(State.NOT_READY) <= 0)) {
      log.accept("No broker is ready, so all restart together. Check that they become ready");
      for (Pod pod : outdated) restart(pod);
      return true;
    }
    hasBegun = true;
    if (impaired.isEmpty()) restart(outdated.getLast());
    else if (impaired.size() == 1 && impaired.getFirst().isOutdated()) restart(impaired.getFirst());
    else
      waitFor(
          impaired.stream()
              .map(pod -> pod.name() + " is " + pod.state())
              .collect(Collectors.joining(", ")));
    return false;
  }

  private void restart(Pod pod) throws IOException, InterruptedException {
    log.accept("Restarting " + pod.name());
    pods.delete(pod);
    restarts++;
  }

  private void waitFor(String reason) {
    if (!reason.equals(obstacle)) log.accept("Waiting: " + reason);
    obstacle = reason;
  }
}
