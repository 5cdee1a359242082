package io.skep.load;

import com.google.protobuf.Empty;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivatedJob;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.PublishMessageResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// Simulates the workers, the bank and the clerk for an order of the scenario `realistic`: reserves
/// each item, reports the payment when all are reserved, and approves the order. Runs only on the
/// gateway's event loop.
final class OrderWork implements Consumer<ActivatedJob> {
  private static final String USER_TASK = "approve";
  private static final String RESERVED =
      "{\"reservation\":{\"warehouse\":\"north\",\"inStock\":true}}";
  private static final String APPROVED = "{\"approved\":true}";

  private final Gateway gateway;
  private final RestGateway userTasks;
  private final Requests requests;
  private final Worker.Listener listener;
  private final Commands commands;

  /// How many items are reserved, by the id of an order that has more.
  private final Map<Long, Integer> reserved = new HashMap<>();

  OrderWork(Gateway gateway, RestGateway userTasks, Requests requests, Worker.Listener listener) {
    this.gateway = gateway;
    this.userTasks = userTasks;
    this.requests = requests;
    this.listener = listener;
    commands = new Commands(gateway, listener);
  }

  @Override
  public void accept(ActivatedJob job) {
    long order = Orders.idIn(job.getVariables());
    CompleteJobRequest completion = Requests.completion(job.getKey());
    if (job.getElementId().equals(USER_TASK)) {
      // A task listener's job, which provides the task's key without a search.
      long task = job.getUserTask().getUserTaskKey();
      complete(order, completion, () -> approve(order, task));
    } else {
      complete(order, completion.toBuilder().setVariables(RESERVED).build(), () -> reserved(order));
    }
  }

  private void complete(long order, CompleteJobRequest request, Runnable then) {
    commands.<CompleteJobResponse>send(
        "CompleteJob", order, answer -> gateway.complete(request, answer), then);
  }

  private void reserved(long order) {
    listener.taskDone();
    if (reserved.merge(order, 1, Integer::sum) < Orders.ITEMS) return;
    reserved.remove(order);
    commands.<PublishMessageResponse>send(
        "PublishMessage",
        order,
        answer -> gateway.publish(requests.payment(order), answer),
        () -> {});
  }

  private void approve(long order, long task) {
    commands.<Empty>send(
        "CompleteUserTask",
        order,
        answer -> userTasks.completeUserTask(task, APPROVED, answer),
        () -> listener.completed(order));
  }
}
