package io.skep.load;

import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivatedJob;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobResponse;
import java.util.function.Consumer;

/// Completes each job at once, for processes that are a row of tasks. On the gateway's event loop
/// only.
final class TaskWork implements Consumer<ActivatedJob> {
  /// What the ids of all tasks but the last begin with.
  private static final String EARLIER = "step";

  private final Gateway gateway;
  private final Worker.Listener listener;
  private final Commands commands;

  TaskWork(Gateway gateway, Worker.Listener listener) {
    this.gateway = gateway;
    this.listener = listener;
    commands = new Commands(gateway, listener);
  }

  @Override
  public void accept(ActivatedJob job) {
    long instanceKey = job.getProcessInstanceKey();
    boolean isLast = !job.getElementId().startsWith(EARLIER);
    CompleteJobRequest request = Requests.completion(job.getKey());
    commands.<CompleteJobResponse>send(
        "CompleteJob",
        instanceKey,
        answer -> gateway.complete(request, answer),
        () -> {
          listener.taskDone();
          if (isLast) listener.completed(instanceKey);
        });
  }
}
