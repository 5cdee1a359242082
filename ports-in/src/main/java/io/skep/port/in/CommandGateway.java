package io.skep.port.in;

import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.out.Reply;
import java.util.concurrent.CompletableFuture;

/// Takes clients' commands to the partition that is responsible.
public interface CommandGateway {

  /// Sends a command on its way. Calls the listener once, on any thread.
  ///
  /// While the time lasts it finds the leader again if the lead changes, and sends again what was
  /// certainly not run.
  ///
  /// @param timeoutMs after which the listener gets [Reply.Reason#TIMEOUT], or why the command
  ///   could not be sent; 0 and less for the configured one
  /// @param patienceMs how long the client waits at most, whatever the time-out is; 1 or more
  void send(PartitionRequest command, long timeoutMs, long patienceMs, Reply.Listener listener);

  /// The same for somebody who waits as long as it takes.
  default void send(PartitionRequest command, long timeoutMs, Reply.Listener listener) {
    send(command, timeoutMs, Long.MAX_VALUE, listener);
  }

  /// Sends a command and returns its reply as a future, which never completes exceptionally.
  default CompletableFuture<Reply> ask(PartitionRequest command, long timeoutMs) {
    var reply = new CompletableFuture<Reply>();
    send(command, timeoutMs, reply::complete);
    return reply;
  }

  /// Whether commands are to come with the trace of their call, see
  /// [io.skep.domain.engine.admin.envelope.Envelopes#traced].
  default boolean takesTraces() {
    return false;
  }

  /// Answers everybody who still waits, and refuses what comes later: the process is about to end.
  /// Each is told whether its command may have been run.
  default void giveUp() {}

  /// The heap for this gateway's large commands. Large searches take of it too, so that a small
  /// heap has one such request at a time. Unbounded unless an implementation has one.
  default HeapBudget room() {
    return HeapBudget.UNBOUNDED;
  }
}
