package io.skep.gateway.commands;

import io.skep.domain.engine.Answer.ResourcesNeeded;
import io.skep.domain.engine.Answer.SignalTakers;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.CommandContext;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.Need;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.domain.engine.operation.batch.BatchCommand;
import io.skep.domain.engine.process.evaluation.EvaluationCommand.EvaluateExpression;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.signal.SignalCommand.ListSignalTakers;
import io.skep.port.out.Reply;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/// Delivers a command whose permission check takes several requests in sequence.
///
/// A signal is broadcast only if no partition has listeners that its sender may not update.
///
/// If a sender has permissions on many resource IDs, the command carries only the recently needed
/// ones. If the engine needs another ID, it names that ID, and the command is sent again with it.
final class PermittedDelivery {
  private final Command command;
  private final Permissions permissions;
  private final RecentResources recent;
  private final BiConsumer<Command, Reply.Listener> send;
  private final Reply.Listener listener;

  /// @param send delivers one request within the time that is left
  PermittedDelivery(
      Command command,
      Permissions permissions,
      RecentResources recent,
      BiConsumer<Command, Reply.Listener> send,
      Reply.Listener listener) {
    this.command = command;
    this.permissions = permissions;
    this.recent = recent;
    this.send = send;
    this.listener = listener;
  }

  /// Whether a command needs this delivery. A batch always carries all IDs, for its later items,
  /// and so does an expression, which may read any cluster variable.
  static boolean isNeeded(Command command, Permissions permissions) {
    Command own = command.itself();
    return own instanceof BroadcastSignal
        || (permissions.areMany()
            && !(own instanceof BatchCommand || own instanceof EvaluateExpression));
  }

  /// @param partitionCount is known once a partition has answered
  void begin(IntSupplier partitionCount) {
    OnlyProcesses updated =
        command.itself() instanceof BroadcastSignal ? permissions.updated() : null;
    if (updated != null && command.itself() instanceof BroadcastSignal signal)
      new SignalCheck(signal, updated, partitionCount).ask(1, 0);
    else if (permissions.areMany()) sendWith(recent.ids(), true, this::sendWithNeeded);
    else send.accept(command, listener);
  }

  private void sendWithNeeded(List<String> ids) {
    boolean hasAll = ids.stream().allMatch(permissions::hasAny);
    if (hasAll) recent.add(ids);
    // The target may have changed meanwhile, by a migration.
    sendWith(new HashSet<>(ids), hasAll, _ -> send.accept(command, listener));
  }

  private void sendWith(Set<String> ids, boolean isPartial, Consumer<List<String>> onNeeded) {
    send.accept(
        CommandContext.of(command)
            .withPermissions(permissions.among(ids, isPartial))
            .applyTo(command),
        reply -> {
          if (reply instanceof Reply.Answered(ResourcesNeeded(List<String> needed)))
            onNeeded.accept(needed);
          else listener.onReply(reply);
        });
  }

  private final class SignalCheck {
    private final BroadcastSignal signal;
    private final OnlyProcesses updated;
    private final IntSupplier partitionCount;
    private final Set<String> takers = new HashSet<>();

    SignalCheck(BroadcastSignal signal, OnlyProcesses updated, IntSupplier partitionCount) {
      this.signal = signal;
      this.updated = updated;
      this.partitionCount = partitionCount;
    }

    void ask(int partitionId, long afterKey) {
      send.accept(
          new ListSignalTakers(partitionId, signal.name(), signal.tenantId(), afterKey),
          reply -> {
            if (reply instanceof Reply.Answered(SignalTakers found)) take(partitionId, found);
            else listener.onReply(reply);
          });
    }

    private void take(int partitionId, SignalTakers found) {
      for (String id : found.waiting()) {
        if (updated.has(id)) continue;
        listener.onReply(
            new Reply.Answered(new Need(CommandPermits.UPDATE_INSTANCE, id).refusal()));
        return;
      }
      takers.addAll(found.waiting());
      takers.addAll(found.started());
      if (found.afterKey() != 0) ask(partitionId, found.afterKey());
      else if (partitionId < partitionCount.getAsInt()) ask(partitionId + 1, 0);
      else if (permissions.areMany()) sendWith(takers, true, _ -> send.accept(command, listener));
      else send.accept(command, listener);
    }
  }
}
