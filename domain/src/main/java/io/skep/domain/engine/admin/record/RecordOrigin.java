package io.skep.domain.engine.admin.record;

/// The attributes shared by all records that follow from one command of a client.
///
/// @param operationReference what the client calls the command, 0 if nothing
/// @param username who asked for it, empty if it is not known or nothing that people change
/// @param batchKey of the batch operation whose item it is, 0 if it is none
public record RecordOrigin(long operationReference, String username, long batchKey) {
  /// Of most commands.
  public static final RecordOrigin NONE = new RecordOrigin(0, "");

  /// Of a command that is no item of a batch operation.
  public RecordOrigin(long operationReference, String username) {
    this(operationReference, username, 0);
  }

  public static RecordOrigin of(long operationReference, String username) {
    return operationReference == 0 && username.isEmpty()
        ? NONE
        : new RecordOrigin(operationReference, username);
  }
}
