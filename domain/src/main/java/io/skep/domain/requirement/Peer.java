package io.skep.domain.requirement;

import java.util.List;

/// A running node, with the [RequirementReport] that it has published.
///
/// @param id `broker/N`, or `gateway/NAME/RANDOM`, which differs for each process
public record Peer(String id, RequirementReport report) {
  static boolean isBroker(String id) {
    return id.startsWith("broker/");
  }

  /// The part of an ID that stays the same when the node restarts.
  static String nameOf(String id) {
    int last = id.lastIndexOf('/');
    return last > id.indexOf('/') ? id.substring(0, last) : id;
  }

  boolean isBroker() {
    return isBroker(id);
  }

  boolean isAccepted() {
    return report.isAccepted();
  }

  boolean isEnforced() {
    return report.isEnforced();
  }

  List<Requirement> active() {
    return report.guards().active();
  }

  List<Requirement> required() {
    return report.required();
  }
}
