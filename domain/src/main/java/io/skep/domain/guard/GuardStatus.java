package io.skep.domain.guard;

/// The result of comparing this node's guards with the cluster's.
///
/// @param isAccepted whether this node may serve clients; once true, it stays true
/// @param problem why it may not, or else which nodes lack guards; can be empty
public record GuardStatus(boolean isAccepted, String problem) {
  /// The status of an accepted node that has nothing to report.
  public static final GuardStatus OK = new GuardStatus(true, "");
}
