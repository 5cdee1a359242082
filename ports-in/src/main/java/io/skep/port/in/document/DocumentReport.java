package io.skep.port.in.document;

/// The state of the documents on a broker, as of the last check. All is 0 on a broker that holds
/// none.
///
/// @param count of the cluster's documents
/// @param bytes of their contents
/// @param missing of how many this broker has no good copy
/// @param isFetching whether it still lacks copies that other replicas may have
/// @param damaged how many damaged copies were found since the start
/// @param diskFailures how often the disk has failed since the start
/// @param diskFailure why it fails now, for people; empty if it works
public record DocumentReport(
    int count,
    long bytes,
    int missing,
    boolean isFetching,
    long damaged,
    long diskFailures,
    String diskFailure) {
  public static final DocumentReport NONE = new DocumentReport(0, 0, 0, false, 0, 0, "");
}
