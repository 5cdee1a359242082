package io.skep.gateway.instance;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.restart.OriginalStart;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.problem.ProblemCode;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongFunction;

/// Sends a restart. Until all brokers have [Feature#RESTARTS], it sends a plain creation instead,
/// which starts after a message, signal, timer or conditional start event.
///
/// @param isSupported whether no broker is known to lack the feature
/// @param send delivers a command in the caller's name
/// @param models describes the BPMN file of a process definition
record RestartDelivery(
    BooleanSupplier isSupported,
    Function<Command, CompletionStage<Reply>> send,
    LongFunction<CompletionStage<Optional<ModelDescription>>> models) {

  CompletionStage<Reply> deliver(RestartProcessInstance restart) {
    if (!isSupported.getAsBoolean()) return create(restart);
    return send.apply(restart)
        .thenCompose(reply -> isTooEarly(reply) ? create(restart) : completedFuture(reply));
  }

  /// Only the leader knows whether a silent broker may still run an older version.
  private boolean isTooEarly(Reply reply) {
    return switch (reply) {
      case Reply.Answered(Rejection rejection) -> rejection.code() == ProblemCode.UPGRADE_PENDING;
      case Reply.Answered _ -> false;
      case Reply.Refused refused ->
          refused.reason() == Reply.Reason.MALFORMED && !isSupported.getAsBoolean();
    };
  }

  private CompletionStage<Reply> create(RestartProcessInstance restart) {
    CreateProcessInstance create = restart.creation();
    if (!create.elementIds().isEmpty()) return send.apply(create);
    return models
        .apply(restart.start().processDefinitionKey())
        .thenApply(
            found -> found.map(model -> elementsAfterStart(restart, model)).orElse(List.of()))
        .thenCompose(ids -> send.apply(create.with(ids, create.details())));
  }

  /// Empty for a none start event.
  private static List<String> elementsAfterStart(
      RestartProcessInstance restart, ModelDescription model) {
    OriginalStart start = restart.start();
    if (!start.eventId().isEmpty()) return model.behindTrigger(start.eventId());
    List<String> ids = model.startEvents(restart.bpmnProcessId());
    if (ids.size() > 1) {
      Rejection unknown = restart.unknownStartAmong(ids);
      throw new ReadingException(unknown.message(), new Reply.Answered(unknown));
    }
    return ids.isEmpty() ? List.of() : model.behindTrigger(ids.getFirst());
  }
}
