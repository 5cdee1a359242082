package io.skep.domain.requirement;

/// The result of comparing this node's guards with the cluster's.
///
/// @param isAccepted whether this node may serve clients; once true, it stays true
/// @param problem why it may not, or else which nodes lack guards; can be empty
public record RequirementStatus(boolean isAccepted, String problem) {
  /// The status of an accepted node that has nothing to report.
  public static final RequirementStatus OK = new RequirementStatus(true, "");
}
