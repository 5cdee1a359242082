package io.skep.domain.engine.process.message;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.process.queue.Moment;

/// Who waits for a message, as the partition of the correlation key knows it.
///
/// @param subscriptionKey given by the partition of the instance, which can be told from it
/// @param interrupting whether the waiting ends with the first message
/// @param businessId of the instance when the waiting began, or empty
/// @param since when the waiting would have begun without a delay; `null` if it began on time
public record Waiting(
    long subscriptionKey,
    long processInstanceKey,
    long elementInstanceKey,
    String bpmnProcessId,
    Address address,
    boolean interrupting,
    String businessId,
    Moment since) {

  /// One that begins on time.
  public Waiting(
      long subscriptionKey,
      long processInstanceKey,
      long elementInstanceKey,
      String bpmnProcessId,
      Address address,
      boolean interrupting,
      String businessId) {
    this(
        subscriptionKey,
        processInstanceKey,
        elementInstanceKey,
        bpmnProcessId,
        address,
        interrupting,
        businessId,
        null);
  }

  /// The same since an earlier moment, unless it has one already or that is `null`.
  Waiting since(Moment moment) {
    if (moment == null || since != null) return this;
    return new Waiting(
        subscriptionKey,
        processInstanceKey,
        elementInstanceKey,
        bpmnProcessId,
        address,
        interrupting,
        businessId,
        moment);
  }

  Waiting about(String otherBusinessId) {
    return new Waiting(
        subscriptionKey,
        processInstanceKey,
        elementInstanceKey,
        bpmnProcessId,
        address,
        interrupting,
        otherBusinessId,
        since);
  }

  /// The same in an instance that was migrated to another process.
  public Waiting of(String otherProcessId) {
    return new Waiting(
        subscriptionKey,
        processInstanceKey,
        elementInstanceKey,
        otherProcessId,
        address,
        interrupting,
        businessId,
        since);
  }

  public void write(StateWriter out) {
    out.writeLong(subscriptionKey)
        .writeLong(processInstanceKey)
        .writeLong(elementInstanceKey)
        .writeText(bpmnProcessId)
        .writeText(address.tenantId())
        .writeText(address.messageName())
        .writeText(address.correlationKey())
        .writeBoolean(interrupting);
  }

  public static Waiting read(StateReader in) {
    return new Waiting(
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readText(),
        new Address(in.readText(), in.readText(), in.readText()),
        in.readBoolean(),
        "");
  }
}
