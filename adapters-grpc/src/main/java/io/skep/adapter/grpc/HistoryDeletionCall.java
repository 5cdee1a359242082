package io.skep.adapter.grpc;

import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.BatchOperationCreatedResult;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.BatchOperationCreatedResult.BatchOperationTypeEnum;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeleteResourceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeleteResourceResponse;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadingException;
import io.skep.port.in.query.ResourceHistory;
import io.skep.port.out.Reply;
import java.util.Optional;

/// Sends the deletion of a resource, and holds its answer back until the deletion of the resource's
/// history has begun, if the request asks for that.
final class HistoryDeletionCall implements CommandGateway {
  private final CommandGateway commands;
  private final ResourceHistory history;
  private final DeleteResourceRequest request;
  private final TenantScope scope = Tenants.SCOPE.get();
  private final Caller caller = AccessControl.CALLER.get();
  private volatile Optional<ResourceHistory.Deletion> begun = Optional.empty();

  /// To be made in the context of the call.
  HistoryDeletionCall(
      CommandGateway commands, ResourceHistory history, DeleteResourceRequest request) {
    this.commands = commands;
    this.history = history;
    this.request = request;
  }

  @Override
  public void send(
      PartitionRequest command, long timeoutMs, long patienceMs, Reply.Listener listener) {
    commands.send(
        command,
        timeoutMs,
        patienceMs,
        reply -> {
          if (request.getDeleteHistory() && reply instanceof Reply.Answered(Done _))
            deleteHistory(reply, listener);
          else listener.onReply(reply);
        });
  }

  private void deleteHistory(Reply done, Reply.Listener listener) {
    history
        .delete(request.getResourceKey(), request.getOperationReference(), scope, caller)
        .whenComplete(
            (deletion, failure) -> {
              if (failure == null) begun = deletion;
              listener.onReply(failure == null ? done : ReadingException.replyOf(failure));
            });
  }

  /// Once the answer is there.
  DeleteResourceResponse response() {
    var response =
        DeleteResourceResponse.newBuilder().setResourceKey(Long.toString(request.getResourceKey()));
    begun.ifPresent(
        deletion ->
            response.setBatchOperation(
                BatchOperationCreatedResult.newBuilder()
                    .setBatchOperationKey(Long.toString(deletion.batchKey()))
                    .setBatchOperationType(
                        BatchOperationTypeEnum.valueOf(deletion.type().name()))));
    return response.build();
  }
}
