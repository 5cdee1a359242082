package io.skep.domain.engine.admin.idempotency;

import io.skep.domain.encoding.Numbered;

/// An idempotency key as one partition stores it.
///
/// @param expiresAtMs epoch milliseconds
/// @param reference depends on the status; 0 where the status does not mention it
/// @param response an encoded answer; empty unless the status is [Status#ANSWERED]
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredKey(
    KeyedRequest request, long expiresAtMs, Status status, long reference, byte[] response) {

  /// The progress of the request.
  public enum Status implements Numbered {
    /// The key belongs to the request, which has not run on this partition.
    RESERVED(1),
    /// The command belongs on another partition, whose ID is the reference.
    REDIRECTED(2),
    /// The command has run, and a later turn answers it. The reference is its request number.
    WAITING(3),
    /// A gateway runs a call of several steps. The reference identifies the gateway's attempt.
    RUNNING(4),
    /// The response is stored. If it contains values of a process instance or a decision instance,
    /// the reference identifies that instance.
    ANSWERED(5);

    private final int number;

    Status(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  private static final byte[] NO_RESPONSE = {};

  /// A key that has just been used for the first time.
  static StoredKey reserved(KeyedRequest request, long expiresAtMs) {
    return new StoredKey(request, expiresAtMs, Status.RESERVED, 0, NO_RESPONSE);
  }

  StoredKey unanswered(Status next, long nextReference) {
    return new StoredKey(request, expiresAtMs, next, nextReference, NO_RESPONSE);
  }

  StoredKey answered(byte[] encoded, long instanceKey) {
    return new StoredKey(request, expiresAtMs, Status.ANSWERED, instanceKey, encoded);
  }
}
