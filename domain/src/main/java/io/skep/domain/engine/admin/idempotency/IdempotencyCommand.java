package io.skep.domain.engine.admin.idempotency;

import io.skep.domain.cluster.Destination;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;

/// Commands that maintain idempotency keys. A client's own command has the key in its
/// [io.skep.domain.engine.admin.envelope.CommandContext].
public sealed interface IdempotencyCommand extends Command {
  /// Binds a key to its request at the key's home partition. The answer is `KeyReserved` if the
  /// request is to run, `KeyInUse` while it runs, the stored response, or a rejection if the key
  /// belongs to another request.
  ///
  /// @param attempt 0 for a single command, which its own partition runs once. Otherwise a random
  ///   number: then only this attempt may run the call, and it ends with [StoreResponse]
  record ReserveKey(KeyedRequest request, long attempt) implements IdempotencyCommand {
    // The request itself is subject to backpressure, and may be one that must not be refused.
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }

    @Override
    public Destination destination() {
      return new Destination.OfHash(request.routingKey());
    }
  }

  /// Stores a response at the key's home partition.
  ///
  /// @param attempt as in [ReserveKey]
  /// @param response see [StoredResponses#encode]; empty if the call has not run and may run again
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record StoreResponse(KeyedRequest request, long attempt, byte[] response)
      implements IdempotencyCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }

    @Override
    public Destination destination() {
      return new Destination.OfHash(request.routingKey());
    }
  }

  /// Sent by a partition that has redirected a command without running it. If the receiver has
  /// redirected the same command before, its slot has returned, and a repeat must run there.
  record ClearRedirection(KeyedRequest request) implements IdempotencyCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Stores the outcome of a command that has run on this partition.
  record StoreKey(StoredKey stored) implements IdempotencyCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Deletes a page whose keys have all expired.
  record ExpireKeys(long pageKey) implements IdempotencyCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
