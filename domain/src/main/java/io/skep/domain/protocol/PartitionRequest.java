package io.skep.domain.protocol;

import io.skep.domain.cluster.Destination;
import io.skep.domain.encoding.SealedForm;
import io.skep.domain.engine.Command;

/// A request to one partition on one broker. Only a [Command] goes through the log to the engine;
/// the broker answers the others by itself.
///
/// Requests travel under the simple names of their records, which therefore differ from each other
/// and never change.
public sealed interface PartitionRequest
    permits Command,
        PartitionQuery,
        PeerCall,
        DocumentRequest,
        ManageBackups,
        RecordErasure,
        RecoveryCall {

  /// The binary encoding between members. A command is encoded as by [Command#FORM].
  SealedForm<PartitionRequest> FORM = new SealedForm<>(PartitionRequest.class, "Command");

  /// The partition to whose leader a gateway sends it.
  ///
  /// @throws IllegalArgumentException if its sender has to choose the broker and partition itself
  Destination destination();
}
