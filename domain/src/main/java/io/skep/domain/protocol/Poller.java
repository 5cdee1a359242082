package io.skep.domain.protocol;

/// The workers with one name that poll or stream the jobs of one type and tenant. Gateways report
/// pollers to the leader of the first partition.
///
/// @param jobType cut to [#MOST_CHARS], as the worker's name is
/// @param worker empty if it has no name, or there are too many names
/// @param isStream whether jobs are pushed to it; else it polls
/// @param open how many of its requests or streams wait just now
/// @param lastSeenMs when one last began, waited or ended; epoch milliseconds by the gateway's
///   clock
public record Poller(
    String tenantId, String jobType, String worker, boolean isStream, int open, long lastSeenMs) {
  /// The length limit of a job type and of a worker name.
  public static final int MOST_CHARS = 200;

  /// How often a gateway reports its pollers, in milliseconds.
  public static final long REPORT_MS = 5_000;

  /// How long a poller is remembered after it was last seen, in milliseconds.
  public static final long REMEMBERED_MS = 3_600_000;

  /// Truncates a job type or a worker name to [#MOST_CHARS].
  public static String cut(String text) {
    if (text.length() <= MOST_CHARS) return text;
    return text.substring(
        0, Character.isHighSurrogate(text.charAt(MOST_CHARS - 1)) ? MOST_CHARS - 1 : MOST_CHARS);
  }
}
