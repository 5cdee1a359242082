package io.skep.adapter.connector.rest;

import io.skep.adapter.connector.job.Work;
import java.util.Objects;
import java.util.regex.Pattern;

/// Finds out from a job's task headers whether the model can see the body of a successful response.
/// When in doubt, it can.
final class BodyUse {
  /// Paths that lead past the body: to another part of the result, or to that of an error.
  private static final Pattern OTHER_PARTS =
      Pattern.compile(
          "\\berror\\.variables\\.response(\\.body)?\\b|\\bresponse\\.(status|headers|reason)\\b");

  /// In any case, to include the error codes for a body that cannot be read or stored.
  private static final Pattern BODY = Pattern.compile("(?i)body|document|response");

  private BodyUse() {}

  static boolean isNeeded(Work work) {
    if (!header(work, "resultVariable").isBlank()) return true;
    String expressions = header(work, "resultExpression") + " " + header(work, "errorExpression");
    return BODY.matcher(OTHER_PARTS.matcher(expressions).replaceAll("")).find();
  }

  private static String header(Work work, String name) {
    return Objects.requireNonNullElse(work.header(name), "");
  }
}
