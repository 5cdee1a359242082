package io.skep.domain.problem;

import org.jspecify.annotations.Nullable;

/// Derives error codes from the messages of errors that have no code. No other class of the server
/// may inspect message texts.
///
/// Stored rejections and incidents, refusals between members, and everything that releases up to
/// 0.4 send have only their messages. The texts in this class must therefore never change.
/// `ErrorTextsTest` ties each one to the class that produces it.
public final class FrozenTexts {
  private static final String UPGRADE_FIRST =
      "Expected all brokers to run this version of Skep before ";

  private FrozenTexts() {}

  /// Returns the specific code of a rejection with the reason `INVALID_STATE`, or `null`.
  public static @Nullable ProblemCode codeOfRejection(String message) {
    // The engine's state depends on this case, so it takes precedence.
    if (message.endsWith("Retry later, or publish the message with a time to live."))
      return ProblemCode.MESSAGE_QUEUE_FULL;
    if (message.startsWith(UPGRADE_FIRST)) return ProblemCode.UPGRADE_PENDING;
    if (message.startsWith("Expected to repeat the response for this idempotency key"))
      return ProblemCode.RESPONSE_NOT_STORED;
    if (message.startsWith("Expected a history to search, but this broker keeps none")
        || message.startsWith("Expected to search the history, but history is disabled"))
      return ProblemCode.HISTORY_DISABLED;
    if (message.endsWith("but it is paused: try again after an operator has resumed it"))
      return ProblemCode.PROCESS_PAUSED;
    if (message.contains("but it waits for a listener of type"))
      return ProblemCode.TASK_LISTENER_RUNNING;
    if (message.contains("it is leased, and a lease token must be provided"))
      return ProblemCode.JOB_LEASED;
    if (message.contains("no mapping instruction defined")) return ProblemCode.UNMAPPED_ELEMENT;
    return null;
  }

  /// Returns the specific code of a request that got no answer from its partition, or `null`.
  public static @Nullable ProblemCode codeOfRefusal(String message) {
    if (message.startsWith(UPGRADE_FIRST)) return ProblemCode.UPGRADE_PENDING;
    if (message.contains("Expected the process instance to complete, but it was canceled"))
      return ProblemCode.INSTANCE_CANCELED;
    return null;
  }

  /// Whether a failed evaluation, an incident or a rejection is due to a limit that follows from
  /// the heap size. Such a message names the setting that raises the limit.
  public static boolean isAboutHeapLimit(String message) {
    return message.contains("SKEP_MEMORY");
  }
}
