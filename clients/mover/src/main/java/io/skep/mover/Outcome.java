package io.skep.mover;

import io.skep.mover.source.Notes;
import java.util.List;
import java.util.Map;

/// What has become of one instance, with those it has called.
///
/// @param id at the source
/// @param place in a file; else empty
/// @param processId empty if it could not be read
/// @param key here; empty if it has none
/// @param counts of the things that were read, by their kinds
/// @param faults why it is refused
public record Outcome(
    String id,
    String place,
    String processId,
    State state,
    String key,
    Map<String, Integer> counts,
    Notes notes,
    List<Fault> faults) {

  public enum State {
    MOVED,
    /// By an earlier run.
    ALREADY_HERE,
    /// In a dry run.
    WOULD_MOVE,
    /// In a dry run, if its models are not deployed yet: the cluster cannot check it against them.
    MAY_MOVE,
    /// At the source, before it was read.
    ENDED,
    REFUSED
  }

  /// One reason for a refusal.
  ///
  /// @param path in the instance, such as `$.children[0]`; empty if it is about all of it
  public record Fault(String path, String message) {}
}
