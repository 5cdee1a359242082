package io.skep.mover.deploy;

import io.skep.mover.source.Resource;
import java.util.List;
import java.util.Map;

/// What has become of one file of a source.
///
/// @param tenantId as the source names it
/// @param versions those that its processes or its form have here, by their ids; in a dry run,
///   would have
/// @param faults why it is refused
public record Placement(
    String tenantId,
    Resource file,
    State state,
    Map<String, Integer> versions,
    List<String> faults) {

  public enum State {
    DEPLOYED,
    /// In a dry run.
    WOULD_BE_DEPLOYED,
    ALREADY_HERE,
    REFUSED,
    /// A file of this cluster that the source does not have. It was the newest version, and is
    /// deployed again behind the source's so that it stays that.
    KEPT_NEWEST
  }
}
