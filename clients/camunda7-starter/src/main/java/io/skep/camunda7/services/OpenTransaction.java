package io.skep.camunda7.services;

import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.spring.transaction.Command;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Predicate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// The changes that the current transaction has stored in the outbox. Skep has not seen them.
final class OpenTransaction implements TransactionSynchronization {
  private final Cluster cluster;
  private final IdentityHashMap<Command, Change> changes = new IdentityHashMap<>();
  private final List<Runnable> onCommit = new ArrayList<>();

  private OpenTransaction(Cluster cluster) {
    this.cluster = cluster;
  }

  /// Requires a transaction.
  @SuppressWarnings("ReferenceEquality")
  static OpenTransaction of(Cluster cluster) {
    for (var each : TransactionSynchronizationManager.getSynchronizations())
      if (each instanceof OpenTransaction open && open.cluster == cluster) return open;
    var open = new OpenTransaction(cluster);
    TransactionSynchronizationManager.registerSynchronization(open);
    return open;
  }

  /// Throws [UnsupportedCallException] if an uncommitted command could change a read's answer.
  static void requireNone(Cluster cluster, String call, Predicate<Change> changesAnswer) {
    List<Command> commands = cluster.outbox.uncommitted();
    if (commands.isEmpty()) return;
    OpenTransaction open = of(cluster);
    for (Command command : commands) {
      Change change = open.changeOf(command);
      if (changesAnswer.test(change))
        throw new UnsupportedCallException(
            call + " after a change in the same transaction",
            "Skep receives the command '%s' when the transaction commits, and the answer could depend on it. Read before the change or after the commit, for example in a @TransactionalEventListener. A query for another instance works if it names the instance's ID or business key."
                .formatted(change.description));
    }
  }

  Change changeOf(Command stored) {
    return changes.computeIfAbsent(
        stored,
        command -> {
          // The outbox gives a new instance the ID of its start command.
          String id = command.instanceId();
          boolean starts = id != null && command.equals(cluster.outbox.uncommitted(id));
          return new Change(cluster, command, starts ? id : null);
        });
  }

  void onCommit(Runnable action) {
    onCommit.add(action);
  }

  /// First, so that the application's own callbacks can read what the commands have done.
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void afterCommit() {
    onCommit.forEach(Runnable::run);
  }
}
