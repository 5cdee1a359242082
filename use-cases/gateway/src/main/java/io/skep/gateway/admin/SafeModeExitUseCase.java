package io.skep.gateway.admin;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.process.queue.QueueCommand.EndSafeMode;
import io.skep.gateway.commands.PartitionBroadcast;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import io.skep.port.in.admin.SafeModeExit;
import io.skep.port.out.OperatorLog;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionStage;

/// Ends safe mode on every partition, and logs that.
final class SafeModeExitUseCase implements SafeModeExit {
  private final PartitionBroadcast partitions;
  private final OperatorLog log;

  @Inject
  SafeModeExitUseCase(PartitionBroadcast partitions, OperatorLog log) {
    this.partitions = partitions;
    this.log = log;
  }

  @Override
  public CompletionStage<Void> end() {
    return partitions
        .askEach(_ -> new EndSafeMode(), Answer.Done.class)
        .thenAccept(
            answers -> {
              if (answers.isEmpty())
                throw new UnreachableException("Expected to reach a broker, but none is known yet");
              log.info("An operator has ended safe mode on all partitions");
            });
  }
}
