package io.skep.domain.engine.process.element;

import java.util.List;

/// The attributes with which a process instance was created, other than its variables. Most
/// instances have none.
///
/// @param tags labels that help workers and users to distinguish instances
/// @param businessId the user's own identifier, such as an order number; empty if there is none
/// @param lastElementIds the instance is terminated once one of these elements has ended
/// @param assignedAfterKey the partition's last key when the running instance was given its
///   business ID; 0 if it had the ID from its start
/// @param isCounted whether the home of the business ID counts this instance, for uniqueness
public record InstanceDetails(
    List<String> tags,
    String businessId,
    List<String> lastElementIds,
    long assignedAfterKey,
    boolean isCounted) {
  /// The details of an instance without any of these attributes.
  public static final InstanceDetails NONE = new InstanceDetails(List.of(), "", List.of());

  /// The most tags that an instance may have.
  public static final int MAX_TAGS = 10;

  /// The most characters that a business id may have.
  public static final int MAX_BUSINESS_ID = 256;

  /// Creates the details that a client can set when it creates an instance.
  public InstanceDetails(List<String> tags, String businessId, List<String> lastElementIds) {
    this(tags, businessId, lastElementIds, 0, false);
  }

  /// The business ID of a job, task, subscription or decision of the instance: the ID that the
  /// instance had when that key was generated. Empty if it had none.
  public String businessIdOf(long key) {
    return key > assignedAfterKey ? businessId : "";
  }

  /// A copy with a business ID that applies to all keys above `afterKey`.
  public InstanceDetails assigned(String id, long afterKey) {
    return new InstanceDetails(tags, id, lastElementIds, afterKey, false);
  }

  /// A copy that is marked as counted by the home of its business ID.
  public InstanceDetails counted() {
    return new InstanceDetails(tags, businessId, lastElementIds, assignedAfterKey, true);
  }

  /// A copy with other elements after which the instance is terminated.
  public InstanceDetails endingAfter(List<String> elementIds) {
    return new InstanceDetails(tags, businessId, elementIds, assignedAfterKey, isCounted);
  }

  /// The details that called instances inherit: the tags and the business ID.
  public InstanceDetails inherited() {
    return lastElementIds.isEmpty() && assignedAfterKey == 0 && !isCounted
        ? this
        : with(businessId);
  }

  /// The details with the same tags, another business ID, and no last elements.
  public InstanceDetails with(String otherBusinessId) {
    boolean isNothing = tags.isEmpty() && otherBusinessId.isEmpty();
    return isNothing ? NONE : new InstanceDetails(tags, otherBusinessId, List.of());
  }
}
