package io.skep.domain.problem;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The `code` of a REST problem. The schema `Problem` in `openapi.yaml` gives the meanings. Clients
/// and other members know the codes by name, so a name never changes.
public enum ProblemCode {
  // General codes, which follow from a status or from the reason of a rejection.
  INVALID_ARGUMENT,
  UNAUTHORIZED,
  FORBIDDEN,
  NOT_FOUND,
  ALREADY_EXISTS,
  INVALID_STATE,
  TOO_LARGE,
  RESOURCE_EXHAUSTED,
  INTERNAL,
  NOT_IMPLEMENTED,
  UNAVAILABLE,
  DEADLINE_EXCEEDED,

  // Specific codes, for cases that a program handles on their own.
  AMBIGUOUS_RECEIVER,
  HISTORY_DISABLED,
  INSTANCE_CANCELED,
  JOB_LEASED,
  MESSAGE_QUEUE_FULL,
  NO_RECEIVER,
  PROCESS_PAUSED,
  RESPONSE_NOT_STORED,
  SHARED_CORRELATION_KEY,
  TASK_LISTENER_RUNNING,
  UNMAPPED_ELEMENT,
  UPGRADE_PENDING;

  private static final Map<String, ProblemCode> BY_NAME =
      Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(Enum::name, code -> code));

  /// Returns the code with this name, or `null` if this release has none.
  public static @Nullable ProblemCode named(String name) {
    return BY_NAME.get(name);
  }
}
