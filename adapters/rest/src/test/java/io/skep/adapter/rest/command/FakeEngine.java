package io.skep.adapter.rest.command;

import io.skep.adapter.rest.definition.DecisionRoutes;
import io.skep.adapter.rest.definition.DeploymentRoutes;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.TestClient;
import io.skep.adapter.rest.instance.ElementRoutes;
import io.skep.adapter.rest.instance.InstanceRoutes;
import io.skep.adapter.rest.job.JobRoutes;
import io.skep.adapter.rest.message.MessageRoutes;
import io.skep.adapter.rest.setting.GlobalListenerRoutes;
import io.skep.adapter.rest.task.UserTaskRoutes;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.in.Access;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.DeploymentWarnings;
import io.skep.port.in.JobActivation;
import io.skep.port.in.ResourceDeletions;
import io.skep.port.in.query.ResourceHistory;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Answered;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Takes commands and answers as the test wants it.
public final class FakeEngine implements CommandGateway, JobActivation {
  public final List<Command> commands = new ArrayList<>();
  public final RouteTable table = new RouteTable();

  public Reply reply = new Answered(new Answer.Done(7));
  long timeoutMs;
  public ActivateJobs activation;
  long requestTimeoutMs;
  public Receiver worker;
  public boolean cancelled;

  public FakeEngine() {
    var settings =
        new RestSettings(
            true,
            "",
            0,
            false,
            4 << 20,
            9,
            1 << 20,
            Duration.ZERO,
            "8.9.0",
            null,
            "",
            List.of(),
            Duration.ofMinutes(2),
            List.of(),
            false,
            false,
            "",
            List.of(),
            Path.of("manual"));
    new DeploymentRoutes(
            this,
            (key, _, _, _) ->
                CompletableFuture.completedFuture(
                    Optional.of(
                        new ResourceHistory.Deletion(key + 1, BatchType.DELETE_PROCESS_INSTANCE))),
            DeploymentWarnings.NONE,
            _ -> DeploymentWarnings.NONE,
            ResourceDeletions.UNCHECKED)
        .addTo(table);
    new InstanceRoutes(this, _ -> CompletableFuture.completedFuture(List.of())).addTo(table);
    new JobRoutes(this, this, settings, Access.OPEN).addTo(table);
    new MessageRoutes(this).addTo(table);
    new ElementRoutes(this).addTo(table);
    new UserTaskRoutes(this).addTo(table);
    new DecisionRoutes(this).addTo(table);
    new GlobalListenerRoutes(this).addTo(table);
  }

  /// Sends a request and gives status and body of the answer.
  public String call(String call, String body) {
    return TestClient.send(table, call, body).answer();
  }

  /// The one command that was sent.
  public Command command() {
    if (commands.size() != 1) throw new AssertionError("Expected one command, but got " + commands);
    return commands.removeFirst();
  }

  @Override
  public void send(
      PartitionRequest command, long timeoutMs, long patienceMs, Reply.Listener listener) {
    commands.add((Command) command);
    this.timeoutMs = timeoutMs;
    listener.onReply(reply);
  }

  @Override
  public Request activate(
      ActivateJobs command, long requestTimeoutMs, long patienceMs, Receiver receiver) {
    activation = command;
    this.requestTimeoutMs = requestTimeoutMs;
    worker = receiver;
    return () -> cancelled = true;
  }
}
