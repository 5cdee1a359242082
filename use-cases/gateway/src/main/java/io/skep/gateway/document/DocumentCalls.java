package io.skep.gateway.document;

import io.skep.domain.cluster.Broker;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentCommand.AbortUpload;
import io.skep.domain.engine.admin.document.DocumentCommand.DeleteDocument;
import io.skep.domain.protocol.DocumentRequest;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PartitionResponse;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.document.DocumentException;
import io.skep.port.in.document.DocumentException.Reason;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Sends requests to the leader and the replicas of the documents' partition. Most methods block.
final class DocumentCalls {
  /// A replica may have to hash and sync a whole document before it answers.
  private static final long LEAST_REPLICA_MS = 30_000;

  private static final int MOST_TRIES = 3;
  private static final int MOST_LOOKS = 40;
  private static final long LOOK_NANOS = 50_000_000;

  private final CommandGateway commands;
  private final BrokerClient brokers;
  private final Membership membership;
  private final long replicaMs;

  @Inject
  DocumentCalls(
      CommandGateway commands,
      BrokerClient brokers,
      Membership membership,
      GatewaySettings settings) {
    this.commands = commands;
    this.brokers = brokers;
    this.membership = membership;
    this.replicaMs = Math.max(LEAST_REPLICA_MS, settings.requestTimeout().toMillis());
  }

  /// The leader's answer.
  ///
  /// @throws DocumentException if it rejects the command, or does not answer
  PartitionResponse ask(PartitionRequest command) {
    return answerOf(command, send(command));
  }

  /// Retries a request that a change of leader has interrupted, except a deletion: that could
  /// delete a newer document with the same ID.
  private Reply send(PartitionRequest command) {
    for (int tries = 1; ; tries++) {
      Reply reply = commands.ask(command, 0).join();
      boolean isCutOff =
          reply instanceof Reply.Refused refused && refused.reason() == Reply.Reason.INTERRUPTED;
      if (!isCutOff || tries == MOST_TRIES || command instanceof DeleteDocument) return reply;
    }
  }

  private static PartitionResponse answerOf(PartitionRequest command, Reply reply) {
    return switch (reply) {
      case Reply.Answered(Rejection rejection) ->
          throw new DocumentException(reasonOf(rejection), rejection.message());
      case Reply.Answered(PartitionResponse answer) -> answer;
      case Reply.Refused refused ->
          throw new DocumentException(reasonOf(command, refused), refused.message());
    };
  }

  private static Reason reasonOf(Rejection rejection) {
    return switch (rejection.reason()) {
      case INVALID_ARGUMENT -> Reason.INVALID_ARGUMENT;
      case NOT_FOUND -> Reason.NOT_FOUND;
      case ALREADY_EXISTS -> Reason.ALREADY_EXISTS;
      case INVALID_STATE -> Reason.UNAVAILABLE;
      case EXCEEDED_BATCH_RECORD_SIZE -> Reason.NO_ROOM;
      case PROCESSING_ERROR, FORBIDDEN -> Reason.INTERNAL;
    };
  }

  private static Reason reasonOf(PartitionRequest command, Reply.Refused refused) {
    if (refused.reason() == Reply.Reason.MALFORMED) return Reason.INVALID_ARGUMENT;
    return refused.reason().isCertainlyNotRun() || command instanceof DocumentRequest
        ? Reason.UNAVAILABLE
        : Reason.UNKNOWN_OUTCOME;
  }

  /// Does not wait. An upload whose end is lost expires.
  void abort(String name) {
    commands.send(new AbortUpload(name), 0, _ -> {});
  }

  /// Asks one replica. The future does not fail.
  CompletableFuture<Reply> send(Broker replica, DocumentRequest request) {
    var reply = new CompletableFuture<Reply>();
    brokers.send(replica, Document.PARTITION, request, replicaMs, reply::complete);
    return reply;
  }

  /// The live replicas, the leader first. Waits briefly if they are not a majority, because a
  /// leader may be known before its followers are.
  List<Broker> replicas() {
    for (int looks = 1; ; looks++) {
      List<Broker> replicas = membership.topology().holdersOf(Document.PARTITION);
      if (replicas.size() > replicaCount() / 2 || looks == MOST_LOOKS) return replicas;
      LockSupport.parkNanos(LOOK_NANOS);
    }
  }

  /// How many replicas there should be.
  int replicaCount() {
    return membership.topology().replicaCount(Document.PARTITION);
  }

  /// Describes why a replica's request has failed; `null` if it has succeeded.
  static @Nullable String failureOf(Broker replica, Reply reply) {
    String why =
        switch (reply) {
          case Reply.Answered(Rejection rejection) -> rejection.message();
          case Reply.Answered _ -> null;
          case Reply.Refused refused -> refused.message();
        };
    return why == null ? null : "broker %d: %s".formatted(replica.nodeId(), why);
  }
}
