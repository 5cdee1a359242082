package io.skep.port.in.query;

import io.skep.domain.access.Permit;
import java.util.List;
import java.util.stream.Collectors;

/// A query names an item of the caller's tenants that the caller has no permission to read.
public final class ReadForbiddenException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /// Creates the exception. Its message repeats only what the caller has sent, and does not even
  /// reveal the item's process.
  ///
  /// @param permits any one of them would have been enough
  /// @param what such as `process instance with key '1'`
  public ReadForbiddenException(List<Permit> permits, String what) {
    super(
        "Expected the permission %s for the %s, but the caller does not have it: ask an administrator"
            .formatted(
                permits.stream().map(Permit::toString).collect(Collectors.joining(" or ")), what),
        null,
        false,
        false);
  }
}
