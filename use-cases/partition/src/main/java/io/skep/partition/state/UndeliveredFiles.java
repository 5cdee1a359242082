package io.skep.partition.state;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeDeployment;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeResources;
import io.skep.domain.limit.Footprint;

/// Measures the files of answered deployments that other partitions have not acknowledged. They
/// cannot be evicted, and a checkpoint and a restart have a copy for each of those partitions.
final class UndeliveredFiles {
  /// Whether the mailboxes may contain files. This lets almost every entry skip the scan.
  private boolean mayExist = true;

  private volatile long bytes;

  /// Called with the engine's lock held, after a deployment has run or the state was replaced.
  void expect() {
    mayExist = true;
  }

  /// Called with the engine's lock held, after each entry.
  void measure(State state, int partitionCount) {
    if (!mayExist) return;
    long sum = 0;
    for (int partition = 1; partition <= partitionCount; partition++) {
      Mailbox mailbox = state.mailboxes().get(partition);
      for (int i = 0; i < mailbox.unacknowledgedCount(); i++)
        sum += bytesOf(mailbox.unacknowledged(i), state);
    }
    bytes = sum;
    mayExist = sum > 0 || state.distributions().sortedKeys().length > 0;
  }

  private static long bytesOf(Command message, State state) {
    if (message instanceof DistributeDeployment(long key, var processes) && isAnswered(key, state))
      return processes.stream().mapToLong(each -> Footprint.ofFile(each.resource())).sum();
    if (message instanceof DistributeResources(long key, var resources) && isAnswered(key, state))
      return resources.stream().mapToLong(each -> Footprint.ofFile(each.resource())).sum();
    return 0;
  }

  private static boolean isAnswered(long deploymentKey, State state) {
    return state.distributions().get(deploymentKey) == null;
  }

  /// As of the last entry. From any thread.
  long bytes() {
    return bytes;
  }
}
