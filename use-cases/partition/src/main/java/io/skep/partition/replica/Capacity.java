package io.skep.partition.replica;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.limit.Footprint;
import io.skep.partition.leader.DeferredRequests;
import io.skep.partition.leader.MailSender;
import io.skep.partition.resources.DiskWatch;
import io.skep.partition.resources.HeapRoom;
import io.skep.partition.state.ResidentBytes;
import io.skep.partition.usage.ProcessHolder;
import io.skep.partition.usage.SafeMode;
import org.jspecify.annotations.Nullable;

/// Decides whether a partition has the disk space, memory and queue space for a command.
record Capacity(
    int partitionId,
    DiskWatch disk,
    HeapRoom heap,
    ResidentBytes large,
    DeferredRequests deferred,
    MailSender mail,
    ProcessHolder holder,
    SafeMode safeMode) {

  /// Why no command can be written to the disk, or `null` if there is enough space.
  @Nullable String diskShortage() {
    if (disk.isEnoughToProcess()) return null;
    return "%s: partition %d rejects commands until disk space is freed"
        .formatted(disk.shortage(), partitionId);
  }

  /// An estimate of the heap that a command takes, in bytes.
  long footprintOf(Command command) {
    return command instanceof ActivateJobs activate
        ? large.loadedBy(activate.type(), activate.maxJobs())
        : Footprint.of(command);
  }

  /// Why a command of `footprint` bytes has to be retried later, or `null` if it fits now.
  @Nullable String shortage(Command command, long footprint) {
    if (footprint >= Footprint.ORDINARY_BYTES && large.isFull(footprint))
      return "Expected enough memory for a large command, but partition %d has not yet evicted the data of earlier commands: try again later"
          .formatted(partitionId);
    String reason = tooMuch(command);
    return reason != null ? reason : heap.state().refusal(footprint);
  }

  private @Nullable String tooMuch(Command command) {
    Command own = command.itself();
    if (own instanceof CreateProcessInstance create && create.result() != null && deferred.isFull())
      return "Expected at most %d requests on partition %d to wait for the result of an instance, but the limit is reached: try again later"
          .formatted(DeferredRequests.FULL, partitionId);
    ProcessName held = own instanceof CreateProcessInstance start ? holder.heldBy(start) : null;
    if (held != null)
      return "Expected enough memory to start %s, but partition %d holds it because it grows while the heap is short: try again later"
          .formatted(held.describe(), partitionId);
    int full = mail.fullFor();
    return switch (own.rules().adds()) {
      case NOTHING -> null;
      case INSTANCES -> full > 0 ? mailIsFull(full) : lack(roomFor(own), "creates no instances");
      case OTHER_STATE -> lack(heap.messages(), "stores nothing new");
      case MESSAGES ->
          full > 0 ? mailIsFull(full) : lack(heap.messages(), "rejects messages and signals");
      case IDENTITY_DATA -> lack(heap.messages(), "rejects new users and permissions");
      case SAVED_VIEWS -> lack(heap.messages(), "rejects saved views");
      case FILES ->
          heap.instances().isEnough() && large.isFullOfUndeliveredFiles()
              ? "Expected all partitions to have received earlier deployments, but too many files still wait on partition %d: check that each partition has a leader, and try again"
                  .formatted(partitionId)
              : lack(heap.instances(), "rejects deployments");
    };
  }

  /// While the cause of a shortage is held, other processes can still be started for a while.
  private HeapRoom.Limit roomFor(Command own) {
    return own instanceof CreateProcessInstance && heap.isHolding()
        ? heap.instancesBesideHolds()
        : heap.instances();
  }

  private String mailIsFull(int receiver) {
    return "Expected fewer than %d messages to wait on partition %d for partition %d, but the limit is reached: try again later"
        .formatted(MailSender.FULL, partitionId, receiver);
  }

  private @Nullable String lack(HeapRoom.Limit room, String consequence) {
    if (room.isEnough()) return null;
    return "%s: partition %d %s until memory is freed"
        .formatted(room.shortage(), partitionId, consequence);
  }
}
