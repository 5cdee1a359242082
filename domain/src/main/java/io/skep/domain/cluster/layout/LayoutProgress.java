package io.skep.domain.cluster.layout;

/// A broker's progress in a change of the cluster layout.
///
/// @param version the broker's replicas are ready for the running steps that layouts up to this
///   version have started; 0 if there is none
/// @param waitingFor a human-readable reason why the broker cannot continue; empty if it can
/// @param waitingAt the version of the layout that `waitingFor` refers to; 0 from a broker of a
///   release that does not report it
public record LayoutProgress(long version, String waitingFor, long waitingAt) {
  public static final LayoutProgress NONE = new LayoutProgress(0, "", 0);

  /// Whether the broker waits for something in this layout, and not in an earlier one.
  public boolean waitsIn(ClusterLayout layout) {
    return !waitingFor.isEmpty() && (waitingAt == 0 || waitingAt == layout.version());
  }
}
