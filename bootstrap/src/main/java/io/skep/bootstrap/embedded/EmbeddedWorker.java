package io.skep.bootstrap.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.JobActivation;
import io.skep.port.out.Reply;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Handles jobs of one type in the broker's own process, until it is closed.
public final class EmbeddedWorker implements AutoCloseable {
  /// However far a test advances the clock, no other worker should get the job.
  private static final long TIMEOUT_MS = Duration.ofDays(36_500).toMillis();

  private static final long RETRY_MS = 20;
  private static final int MOST_JOBS = 32;
  private static final int MOST_BYTES = 4 << 20;

  private final String type;
  private final Function<Map<String, Object>, Map<String, Object>> handler;
  private final JobActivation activation;
  private final CommandGateway gateway;
  private volatile boolean closed;
  private volatile JobActivation.@Nullable Request request;

  /// @param handler see [EmbeddedBroker#work]
  public EmbeddedWorker(
      String type,
      Function<Map<String, Object>, Map<String, Object>> handler,
      JobActivation activation,
      CommandGateway gateway) {
    this.type = type;
    this.handler = handler;
    this.activation = activation;
    this.gateway = gateway;
  }

  public void ask() {
    if (closed) return;
    var command =
        new ActivateJobs(
            type, "test", TIMEOUT_MS, MOST_JOBS, List.of(), List.of("<default>"), MOST_BYTES);
    var asked = activation.activate(command.renewing(), 0, new Receiver());
    request = asked;
    if (closed) asked.cancel();
  }

  private final class Receiver implements JobActivation.Receiver {
    @Override
    public boolean onJobs(List<ActivatedJob> jobs) {
      if (closed) return false;
      jobs.forEach(job -> Thread.startVirtualThread(() -> handle(job)));
      return true;
    }

    @Override
    public void onDone() {
      Thread.startVirtualThread(EmbeddedWorker.this::ask);
    }

    @Override
    public void onFailure(Reply reply) {
      Thread.startVirtualThread(
          () -> {
            try {
              Thread.sleep(RETRY_MS);
              ask();
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
          });
    }
  }

  private void handle(ActivatedJob job) {
    Command command;
    try {
      command = command(job, handler.apply(describe(job)));
    } catch (RuntimeException | Error e) {
      command =
          new FailJob(
              job.key(), job.retries() - 1, 0, e.toString(), JsonObject.empty(), job.leaseToken());
    }
    // Ignore the reply: the test may have ended or moved on.
    gateway.send(command, 0, _ -> {});
  }

  private static Map<String, Object> describe(ActivatedJob job) {
    var description = new LinkedHashMap<String, Object>();
    description.put("key", job.key());
    description.put("type", job.type());
    description.put("elementId", job.elementId());
    description.put("processInstanceKey", job.processInstanceKey());
    description.put("retries", job.retries());
    description.put("headers", job.customHeaders().toString());
    description.put("variables", job.variables().toString());
    return description;
  }

  private static Command command(ActivatedJob job, Map<String, Object> result) {
    JsonObject variables =
        JsonObject.parse(result.getOrDefault("variables", "{}").toString().getBytes(UTF_8));
    String message = result.getOrDefault("message", "").toString();
    if (result.get("errorCode") instanceof String code)
      return new ThrowError(job.key(), code, message, variables, job.leaseToken());
    if (result.get("retries") instanceof Integer retries)
      return new FailJob(job.key(), retries, 0, message, variables, job.leaseToken());
    return new CompleteJob(job.key(), variables, null, job.leaseToken(), "");
  }

  @Override
  public void close() {
    closed = true;
    JobActivation.Request open = request;
    if (open != null) open.cancel();
  }
}
