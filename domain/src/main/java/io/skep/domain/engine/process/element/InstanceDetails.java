package io.skep.domain.engine.process.element;

import java.util.List;

/// The attributes with which a process instance was created, other than its variables. Few have
/// any.
///
/// @param tags texts by which workers and people tell instances apart
/// @param businessId what the instance is about outside of the engine; empty if nobody said
/// @param lastElementIds the instance is terminated once one of these elements has ended
/// @param assignedAfterKey the partition's last key when the running instance was given its
///   business id; 0 if it had that from its start
/// @param isCounted whether the home of the business id counts this instance, for uniqueness
public record InstanceDetails(
    List<String> tags,
    String businessId,
    List<String> lastElementIds,
    long assignedAfterKey,
    boolean isCounted) {
  /// Of an instance that was given nothing.
  public static final InstanceDetails NONE = new InstanceDetails(List.of(), "", List.of());

  /// The most tags that an instance may have.
  public static final int MAX_TAGS = 10;

  /// The most characters that a business id may have.
  public static final int MAX_BUSINESS_ID = 256;

  /// What a client can give an instance at its creation.
  public InstanceDetails(List<String> tags, String businessId, List<String> lastElementIds) {
    this(tags, businessId, lastElementIds, 0, false);
  }

  /// The business id of a job, task, subscription or decision of the instance: the one that the
  /// instance had when the key was made. Empty if it had none.
  public String businessIdOf(long key) {
    return key > assignedAfterKey ? businessId : "";
  }

  /// The same with a business id for all that gets a key behind this one.
  public InstanceDetails assigned(String id, long afterKey) {
    return new InstanceDetails(tags, id, lastElementIds, afterKey, false);
  }

  /// The same for an instance that the home of its business id counts.
  public InstanceDetails counted() {
    return new InstanceDetails(tags, businessId, lastElementIds, assignedAfterKey, true);
  }

  /// The same with other elements after which the instance ends.
  public InstanceDetails endingAfter(List<String> elementIds) {
    return new InstanceDetails(tags, businessId, elementIds, assignedAfterKey, isCounted);
  }

  /// What a process instance passes on to those that its call activities make.
  public InstanceDetails inherited() {
    return lastElementIds.isEmpty() && assignedAfterKey == 0 && !isCounted
        ? this
        : with(businessId);
  }

  /// The same for an instance that is about something else, and runs to its end.
  public InstanceDetails with(String otherBusinessId) {
    boolean isNothing = tags.isEmpty() && otherBusinessId.isEmpty();
    return isNothing ? NONE : new InstanceDetails(tags, otherBusinessId, List.of());
  }
}
