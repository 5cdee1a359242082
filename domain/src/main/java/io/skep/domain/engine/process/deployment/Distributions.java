package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeDeployment;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeResources;
import io.skep.domain.engine.process.deployment.DeploymentEvent.*;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;

/// Sends a deployment, a setting or a signal to every partition, and answers once they have it.
public final class Distributions {
  /// How long the answer waits for partitions that cannot be reached. Well below the gateway's time
  /// for a request.
  public static final long MAX_WAIT_MS = 5_000;

  /// How much of files goes into one message to another partition, unless a single one is larger.
  static final int MESSAGE_BYTES = 512 << 10;

  /// So many files go to a new partition in one turn at most. Each may have to be read again.
  private static final int SHARED_AT_ONCE = 16;

  private Distributions() {}

  /// The messages that bring a deployment to another partition.
  static List<Command> messages(
      long deploymentKey,
      List<DeployedProcess> processes,
      List<DeployedResource> resources,
      Turn turn) {
    var sent = new ArrayList<DeployedProcess>();
    for (int i = 0; i < processes.size(); i++) {
      DeployedProcess process = processes.get(i);
      boolean isRepeated = i > 0 && repeatsFile(processes.get(i - 1), process, turn);
      sent.add(isRepeated ? process.withoutContent() : process);
    }
    var messages = new ArrayList<Command>();
    for (var part : parts(sent, DeployedProcess::resource))
      messages.add(new DistributeDeployment(deploymentKey, part));
    for (var part : parts(resources, DeployedResource::resource))
      messages.add(new DistributeResources(deploymentKey, part));
    return messages;
  }

  /// Whether a process is sent without content, in the message of the one before it.
  private static boolean repeatsFile(DeployedProcess before, DeployedProcess process, Turn turn) {
    return !turn.replays(Replayed.FILES_STORED_FOR_EACH_PROCESS)
        && before.resource().isSameAs(process.resource());
  }

  /// All files at once may be more than a log entry holds. A process without content stays in the
  /// part of the one before it.
  private static <T> List<List<T>> parts(List<T> deployed, Function<T, Resource> fileOf) {
    var parts = new ArrayList<List<T>>();
    int room = 0;
    for (T each : deployed) {
      int bytes = fileOf.apply(each).content().length;
      boolean repeatsFile = each instanceof DeployedProcess && bytes == 0;
      if (parts.isEmpty() || (bytes > room && !repeatsFile)) {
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
    State state = turn.state();
    LongStream keys =
        LongStream.iterate(
            keyAbove(afterKey, state), key -> key != Long.MAX_VALUE, key -> keyAbove(key, state));
    return send(keys, SHARED_AT_ONCE, partitionId, turn);
  }

  /// The lowest key above the given one of a version that was not deleted, [Long#MAX_VALUE] if
  /// there is none.
  static long keyAbove(long key, State state) {
    return Math.min(state.processes().keyAbove(key), state.resources().keyAbove(key));
  }

  /// Sends stored versions to a partition, with one message for each file.
  ///
  /// @param keys of versions that were not deleted
  /// @return the key of the last version that was sent, 0 if there was none
  static long send(LongStream keys, int mostMessages, int partitionId, Turn turn) {
    ProcessTable processes = turn.state().processes();
    var messages = new ArrayList<Command>();
    var ofFile = new ArrayList<DeployedProcess>();
    StoredProcess before = null;
    long last = 0;
    for (var each = keys.iterator(); each.hasNext(); ) {
      long key = each.nextLong();
      StoredProcess process = processes.has(key) ? processes.stored(key, before) : null;
      if (process != null
          && before != null
          && process.deploymentKey() == before.deploymentKey()
          && repeatsFile(before.deployed(), process.deployed(), turn)) {
        ofFile.add(process.deployed().withoutContent());
      } else if (messages.size() == mostMessages) {
        break;
      } else if (process != null) {
        ofFile = new ArrayList<>(List.of(process.deployed()));
        messages.add(new DistributeDeployment(process.deploymentKey(), ofFile));
      } else {
        DeployedResource resource = turn.state().resources().get(key);
        messages.add(new DistributeResources(resource.deploymentKey(), List.of(resource)));
      }
      before = process;
      last = key;
    }
    for (Command message : messages) Mail.send(partitionId, message, turn);
    return last;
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
