package io.skep.cli.instance;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.FrozenTexts;
import io.skep.api.ProblemCode;
import io.skep.api.Search;
import io.skep.api.model.Incident;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Waits for the response to one request that creates an instance and awaits its result. Meanwhile
/// it watches the history for an incident of the instance. The result never depends on the history.
///
/// A short first request would return the key, and repeats with an idempotency key the result. But
/// a repeat creates a second instance if the key has expired, and gets no result above 1 MiB.
final class InstanceWait {
  private static final long PAUSE_MS = 500;
  private static final long LONGEST_PAUSE_MS = 2_000;

  /// How long a slow history can delay the creation.
  private static final long PREPARATION_SECONDS = 10;

  private final Server server;
  private final Output output;
  private final String process;
  private final Duration limit;
  private final CompletableFuture<JsonNode> outcome = new CompletableFuture<>();
  private volatile @Nullable String foundKey;

  InstanceWait(Server server, Output output, String process, Duration limit) {
    this.server = server;
    this.output = output;
    this.process = process;
    this.limit = limit;
  }

  /// Sends the request, and returns its response.
  ///
  /// @param instances matches the instance that the request creates; `null` to watch nothing
  /// @throws Problem if the request fails or times out, or the instance has an incident
  JsonNode await(Supplier<JsonNode> request, @Nullable Search instances) {
    var prepared = new CountDownLatch(1);
    var onExit = new Thread(() -> output.warn(stopped()));
    Runtime.getRuntime().addShutdownHook(onExit);
    try {
      if (instances != null) {
        Thread.startVirtualThread(() -> watch(instances, prepared));
        if (!prepared.await(PREPARATION_SECONDS, SECONDS)) prepared.countDown();
      }
      var _ = outcome.completeAsync(() -> send(request), task -> Thread.startVirtualThread(task));
      return outcome.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException failure) throw failure;
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Problem(stopped(), e);
    } finally {
      outcome.cancel(false);
      remove(onExit);
    }
  }

  private static void remove(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The JVM is exiting already.
    }
  }

  private JsonNode send(Supplier<JsonNode> request) {
    try {
      return request.get();
    } catch (Problem e) {
      if (e instanceof Problem.Refusal refusal && refusal.isTimeOut()) throw timedOut(refusal);
      if (foundKey == null) throw e;
      throw new Problem("%s%n%s".formatted(e.getMessage(), stopped()), e);
    }
  }

  private Problem timedOut(Problem.Refusal refusal) {
    String reason = String.valueOf(refusal.getMessage());
    if (refusal.hasCode(ProblemCode.INSTANCE_CANCELED))
      return new Problem("The instance was canceled. " + see(foundKey), refusal);
    String named = FrozenTexts.awaitedInstanceIn(reason);
    boolean isNamed = named != null;
    String key = isNamed ? named : foundKey;
    String message =
        "The instance is still running after %s. %s%s"
            .formatted(
                TimeSpans.text(limit.toMillis()),
                see(key),
                isNamed ? "" : ". The server says: " + reason);
    try {
      String incident = key == null ? null : incidentOf(key);
      if (incident != null) message += System.lineSeparator() + incident;
    } catch (RuntimeException e) {
      refusal.addSuppressed(e);
    }
    return new Problem(message, refusal);
  }

  private String stopped() {
    return "Stopped waiting, which does not cancel the instance. " + see(foundKey);
  }

  private String see(@Nullable String key) {
    return "See 'skep %s'"
        .formatted(key == null ? "instance list --process " + process : "instance show " + key);
  }

  private void watch(Search instances, CountDownLatch prepared) {
    try {
      var created = new NewInstance(server, instances);
      // If the request has been sent, its instance may be among the earlier ones.
      if (prepared.getCount() == 0) return;
      prepared.countDown();
      for (int looks = 0; !created.isAmbiguous(); looks++) {
        Thread.sleep(looks < 20 ? PAUSE_MS : LONGEST_PAUSE_MS);
        if (outcome.isDone()) return;
        look(created);
      }
    } catch (RuntimeException | InterruptedException _) {
      // The history is disabled, or the caller may not read it. The request keeps waiting.
    } finally {
      prepared.countDown();
    }
  }

  private void look(NewInstance created) {
    try {
      if (foundKey == null) foundKey = created.look();
      String key = foundKey;
      String incident = key == null ? null : incidentOf(key);
      if (incident != null) outcome.completeExceptionally(new Problem(incident));
    } catch (Problem.Refusal e) {
      if (!e.isPassing()) throw e;
    }
  }

  /// Describes an active incident of the instance or of one that it has called.
  private @Nullable String incidentOf(String key) {
    Incident incident =
        new Search("process-instances/" + key + "/incidents")
            .where("state", "ACTIVE")
            .first(server, Incident::new);
    if (incident == null) return null;
    String in = incident.processInstanceKey();
    var explained = ExplanationText.ofIncident(server, incident, true);
    var lines = new ArrayList<String>();
    lines.add(
        "Instance %s stopped with incident %s at %s%s: %s"
            .formatted(
                key,
                incident.incidentKey(),
                Table.whole(incident.elementId()),
                in.equals(key) ? "" : " in the called instance " + in,
                incident.errorType()));
    incident.errorMessage().lines().forEach(line -> lines.add("  " + line));
    lines.addAll(explained.lines());
    lines.add("Correct the cause, and run 'skep incident retry %s'".formatted(key));
    return String.join(System.lineSeparator(), lines);
  }
}
