package io.skep.port.in.document;

/// The state of the documents on a broker, as of the last check. All numbers are 0 on a broker that
/// holds no documents.
///
/// @param count the number of documents in the cluster
/// @param bytes the total size of their contents
/// @param missing the number of documents of which this broker has no intact copy
/// @param isFetching whether the broker still lacks copies that other replicas may have
/// @param damaged how many damaged copies were found since the start
/// @param diskFailures how often the disk has failed since the start
/// @param diskFailure why the disk fails now, for operators; empty if it works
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
