package io.skep.load;

import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceWithResultRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.PublishMessageRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.StreamActivatedJobsRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// What a run asks for, again and again: so it is made once.
final class Requests {
  private static final String WORKER = "skep-bench";
  private static final int JOBS_AT_ONCE = 32;
  private static final long JOB_TIMEOUT_MS = TimeUnit.MINUTES.toMillis(1);
  private static final long POLL_MS = TimeUnit.SECONDS.toMillis(10);
  private static final long RESULT_WITHIN_MS = TimeUnit.SECONDS.toMillis(30);

  /// With several partitions a message may come before its subscription.
  private static final long MESSAGE_LIVES_MS = TimeUnit.SECONDS.toMillis(30);

  private final String processId;
  private final int variablesBytes;

  /// The variables that a worker asks for; empty for all.
  private final List<String> fetched;

  private final List<CreateProcessInstanceRequest> creations;
  private final List<CreateProcessInstanceWithResultRequest> results;

  /// Of the scenario `realistic`, else `null`.
  private final Orders orders;

  /// @param variablesBytes size of each instance's variables; they are never less than the few
  ///   bytes that the condition needs
  Requests(Scenario scenario, String processId, int variablesBytes) {
    orders = scenario == Scenario.REALISTIC ? new Orders(variablesBytes) : null;
    this.processId = processId;
    this.variablesBytes = variablesBytes;
    fetched = scenario == Scenario.LASTING ? List.of("orderId", "customer") : List.of();
    // One on each side of the condition.
    List<String> variables = List.of(variables(7, variablesBytes), variables(700, variablesBytes));
    creations = variables.stream().map(this::creation).toList();
    results = creations.stream().map(Requests::withResult).toList();
  }

  static String variables(int amount, int bytes) {
    String amountOnly = "{\"amount\":%d}".formatted(amount);
    String padded = "{\"amount\":%d,\"payload\":\"%s\"}";
    int padding = bytes - padded.formatted(amount, "").length();
    return padding < 0 ? amountOnly : padded.formatted(amount, "x".repeat(padding));
  }

  private CreateProcessInstanceRequest creation(String variables) {
    return CreateProcessInstanceRequest.newBuilder()
        .setBpmnProcessId(processId)
        .setVersion(-1)
        .setVariables(variables)
        .build();
  }

  private static CreateProcessInstanceWithResultRequest withResult(
      CreateProcessInstanceRequest creation) {
    return CreateProcessInstanceWithResultRequest.newBuilder()
        .setRequest(creation)
        .setRequestTimeout(RESULT_WITHIN_MS)
        .build();
  }

  CreateProcessInstanceRequest creation(long number) {
    return orders == null ? creations.get((int) (number & 1)) : creation(orders.variables(number));
  }

  CreateProcessInstanceRequest creation(LastingStep step) {
    return creation(LastingOrder.of(step.order(), variablesBytes).json());
  }

  /// By what jobs tell whose they are. Those of an order are also of a called instance.
  long key(long number, long instanceKey) {
    return orders == null ? instanceKey : orders.id(number);
  }

  PublishMessageRequest payment(long order) {
    return message(processId + "-paid", order)
        .setVariables("{\"payment\":{\"id\":\"payment-" + order + "\",\"method\":\"card\"}}")
        .build();
  }

  /// The message that starts a step, or empty if the step creates its order.
  Optional<PublishMessageRequest> message(LastingStep step) {
    return step.message(processId).map(name -> message(name, step.order()).build());
  }

  private static PublishMessageRequest.Builder message(String name, long order) {
    return PublishMessageRequest.newBuilder()
        .setName(name)
        .setCorrelationKey(Long.toString(order))
        .setTimeToLive(MESSAGE_LIVES_MS);
  }

  CreateProcessInstanceWithResultRequest creationWithResult(long number) {
    return results.get((int) (number & 1));
  }

  ActivateJobsRequest activation() {
    return ActivateJobsRequest.newBuilder()
        .setType(processId)
        .setWorker(WORKER)
        .setTimeout(JOB_TIMEOUT_MS)
        .setMaxJobsToActivate(JOBS_AT_ONCE)
        .setRequestTimeout(POLL_MS)
        .addAllFetchVariable(fetched)
        .build();
  }

  StreamActivatedJobsRequest stream() {
    return StreamActivatedJobsRequest.newBuilder()
        .setType(processId)
        .setWorker(WORKER)
        .setTimeout(JOB_TIMEOUT_MS)
        .addAllFetchVariable(fetched)
        .build();
  }

  static CompleteJobRequest completion(long jobKey) {
    return CompleteJobRequest.newBuilder().setJobKey(jobKey).build();
  }

  static CompleteJobRequest completion(long jobKey, LastingStep step) {
    return CompleteJobRequest.newBuilder()
        .setJobKey(jobKey)
        .setVariables("{\"" + step.elementId() + "\":\"" + step.result() + "\"}")
        .build();
  }
}
