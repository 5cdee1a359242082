package io.skep.domain.engine.admin.record;

/// The attributes shared by all records that follow from one command of a client.
///
/// @param operationReference the client's own number for the command; 0 for none
/// @param username the sender; empty if unknown, or if the command is not a manual change
/// @param batchKey the batch operation of which the command is an item; 0 for none
public record RecordOrigin(long operationReference, String username, long batchKey) {
  /// The origin of most commands, which have none of these attributes.
  public static final RecordOrigin NONE = new RecordOrigin(0, "");

  /// Creates the origin of a command outside a batch operation.
  public RecordOrigin(long operationReference, String username) {
    this(operationReference, username, 0);
  }

  public static RecordOrigin of(long operationReference, String username) {
    return operationReference == 0 && username.isEmpty()
        ? NONE
        : new RecordOrigin(operationReference, username);
  }
}
