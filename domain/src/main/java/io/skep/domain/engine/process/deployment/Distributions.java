package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeDeployment;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeResources;
import io.skep.domain.engine.process.deployment.DeploymentEvent.*;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Sends a deployment, a setting or a signal to every partition, and answers once they have it.
public final class Distributions {
  /// How long the answer waits for partitions that cannot be reached. Well below the gateway's time
  /// for a request.
  static final long MAX_WAIT_MS = 5_000;

  /// How much of files goes into one message to another partition, unless a single one is larger.
  static final int MESSAGE_BYTES = 512 << 10;

  /// So many versions go to a new partition in one turn at most. Each may have to be read again.
  private static final int SHARED_AT_ONCE = 16;

  private Distributions() {}

  /// The messages that bring a deployment to another partition.
  static List<Command> messages(
      long deploymentKey, List<DeployedProcess> processes, List<DeployedResource> resources) {
    var messages = new ArrayList<Command>();
    for (var part : parts(processes, DeployedProcess::resource))
      messages.add(new DistributeDeployment(deploymentKey, part));
    for (var part : parts(resources, DeployedResource::resource))
      messages.add(new DistributeResources(deploymentKey, part));
    return messages;
  }

  /// Each brings its file with it, and many processes may be in one file: all of them at once may
  /// be more than a log entry holds.
  private static <T> List<List<T>> parts(List<T> deployed, Function<T, Resource> fileOf) {
    var parts = new ArrayList<List<T>>();
    int room = 0;
    for (T each : deployed) {
      int bytes = fileOf.apply(each).content().length;
      if (parts.isEmpty() || bytes > room) {
        parts.add(new ArrayList<>());
        room = MESSAGE_BYTES;
      }
      parts.getLast().add(each);
      room -= bytes;
    }
    return parts;
  }

  /// Leaves messages for all other partitions, and the answer until they have them.
  ///
  /// @param key of the deployment, the deletion or whatever else it is
  /// @param messages for each other partition, one at least
  public static void begin(long key, Answer answer, List<? extends Command> messages, Turn turn) {
    if (turn.partitionCount() == 1) {
      turn.answer(answer);
      return;
    }
    long[] last = Mail.broadcast(messages, turn);
    turn.append(
        new DistributionStarted(key, turn.request(), answer, last, turn.after(MAX_WAIT_MS)));
    turn.answerLater();
  }

  /// Leaves the next few versions of all that is deployed for a partition that was added. Later
  /// deployments and deletions reach it as they reach the others.
  ///
  /// @return the key of the last one, 0 if there is none behind `afterKey`
  public static long share(int partitionId, long afterKey, Turn turn) {
    ProcessTable processes = turn.state().processes();
    ResourceTable resources = turn.state().resources();
    long last = 0;
    for (int i = 0; i < SHARED_AT_ONCE; i++) {
      long after = i == 0 ? afterKey : last;
      long processKey = processes.keyAbove(after);
      long key = Math.min(processKey, resources.keyAbove(after));
      if (key == Long.MAX_VALUE) break;
      Mail.send(
          partitionId,
          key == processKey ? messageOf(processes.stored(key)) : messageOf(resources.get(key)),
          turn);
      last = key;
    }
    return last;
  }

  static Command messageOf(StoredProcess process) {
    return new DistributeDeployment(process.deploymentKey(), List.of(process.deployed()));
  }

  static Command messageOf(DeployedResource resource) {
    return new DistributeResources(resource.deploymentKey(), List.of(resource));
  }

  static void noteDelivery(int partitionId, long upToNumber, Turn turn) {
    for (long key : turn.state().distributions().sortedKeys()) {
      if (!turn.state().distributions().get(key).waitsFor(partitionId, upToNumber)) continue;
      turn.append(new DistributionAcknowledged(key, partitionId));
      if (turn.state().distributions().get(key).isComplete()) end(key, turn);
    }
  }

  static void end(long key, Turn turn) {
    Distribution distribution = turn.state().distributions().get(key);
    if (distribution == null) return;
    DistributionStarted started = distribution.started();
    turn.append(new DistributionEnded(key));
    turn.reply(started.request(), started.answer());
  }
}
