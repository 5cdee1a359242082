package io.skep.domain.engine.process.signal;

import io.skep.domain.cluster.Destination.Any;
import io.skep.domain.cluster.Destination.Fixed;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.element.EventDelivery;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;

/// How signals come to all who listen.
public sealed interface SignalCommand extends Command {

  /// From a client.
  record BroadcastSignal(String name, JsonObject variables, String tenantId)
      implements SignalCommand {
    private static final CommandKind KIND =
        CommandKind.<BroadcastSignal>to("SIGNAL", "BROADCAST", _ -> new Any())
            .permission(CommandPermits.START_OR_CONTINUE, Signals::checkPermissions)
            .notAudited()
            .runsWhileSuspended()
            .variables((c, f) -> new BroadcastSignal(c.name, f.filter(c.variables), c.tenantId))
            .size(Adds.MESSAGES, c -> Footprint.of(c.variables()))
            .naming("name", "signalName");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Finds out who would take a signal, and changes nothing. A gateway asks each partition before
  /// it broadcasts for somebody who may not update all processes.
  ///
  /// @param afterKey 0, or as the last answer has said
  record ListSignalTakers(int partitionId, String name, String tenantId, long afterKey)
      implements SignalCommand {
    private static final CommandKind KIND =
        CommandKind.<ListSignalTakers>to(null, null, list -> new Fixed(list.partitionId()))
            .roleOnly()
            .notAudited()
            .runsWhileSuspended()
            .sizeNotCounted();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// From another partition.
  ///
  /// @param signalKey given by the partition where it was broadcast
  /// @param processes whose instances it reaches, `null` for all
  record DistributeSignal(
      long signalKey, String name, JsonObject variables, String tenantId, OnlyProcesses processes)
      implements SignalCommand {
    /// For all who listen.
    public DistributeSignal(long signalKey, String name, JsonObject variables, String tenantId) {
      this(signalKey, name, variables, tenantId, null);
    }

    private static final CommandKind KIND =
        CommandKind.ofMembers("SIGNAL", "BROADCAST").naming("name", "signalName");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Reaches those who listened when the signal came, some of them at a time. Never comes from
  /// outside.
  ///
  /// @param afterKey the subscriptions up to this key have been reached
  /// @param upToKey subscriptions with higher keys came later than the signal
  /// @param processes whose instances it reaches, `null` for all
  /// @param remoteKey the key of a signal from another partition; otherwise 0
  record ReachListeners(
      String name,
      JsonObject variables,
      String tenantId,
      long afterKey,
      long upToKey,
      OnlyProcesses processes,
      long remoteKey)
      implements SignalCommand, EventDelivery {
    /// For all who listen.
    public ReachListeners(
        String name, JsonObject variables, String tenantId, long afterKey, long upToKey) {
      this(name, variables, tenantId, afterKey, upToKey, null, 0);
    }

    /// The key of the signal. On the partition that has broadcast it, that is [#upToKey].
    public long signalKey() {
      return remoteKey != 0 ? remoteKey : upToKey;
    }

    ReachListeners between(long afterKey, long upToKey) {
      return new ReachListeners(name, variables, tenantId, afterKey, upToKey, processes, remoteKey);
    }

    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Brings a signal to a delayed root instance and the instances that it has called.
  ///
  /// @param subscriptionKey the receiver; 0 for all subscriptions that opened after the broadcast
  record ReceiveQueuedSignal(long processInstanceKey, long subscriptionKey, ReachListeners signal)
      implements SignalCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
