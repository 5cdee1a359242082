package io.skep.load;

import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivatedJob;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.PublishMessageResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// Runs the steps of the scenario `lasting`: sends the command that starts a step, and completes
/// the job that follows. Runs only on the gateway's event loop.
final class StepWork implements Consumer<ActivatedJob> {
  private final Gateway gateway;
  private final Requests requests;

  /// The steps whose job has not arrived, by the ID of their order.
  private final Map<Long, Started> started = new HashMap<>();

  private record Started(LastingStep step, Commands commands, Runnable then) {}

  StepWork(Gateway gateway, Requests requests) {
    this.gateway = gateway;
    this.requests = requests;
  }

  /// @param listener receives rejections and failures, with the order's ID as the key
  /// @param then runs when the completion of the job is acknowledged
  void start(LastingStep step, Commands.Listener listener, Runnable then) {
    var commands = new Commands(gateway, listener);
    started.put(step.order(), new Started(step, commands, then));
    requests
        .message(step)
        .ifPresentOrElse(
            message ->
                commands.<PublishMessageResponse>send(
                    "PublishMessage",
                    step.order(),
                    answer -> gateway.publish(message, answer),
                    () -> {}),
            () ->
                commands.<CreateProcessInstanceResponse>send(
                    "CreateProcessInstance",
                    step.order(),
                    answer -> gateway.create(requests.creation(step), answer),
                    () -> {}));
  }

  @Override
  public void accept(ActivatedJob job) {
    long order = Orders.idIn(job.getVariables());
    Started open = started.get(order);
    if (open == null || !open.step().elementId().equals(job.getElementId())) {
      // An earlier run left this job, or it was delivered twice. No step depends on the result.
      gateway.complete(Requests.completion(job.getKey()), Answer.to(gateway, _ -> {}, _ -> {}));
      return;
    }
    started.remove(order);
    CompleteJobRequest request = Requests.completion(job.getKey(), open.step());
    open.commands()
        .<CompleteJobResponse>send(
            "CompleteJob", order, answer -> gateway.complete(request, answer), open.then());
  }
}
