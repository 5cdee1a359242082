package io.skep.mover.operaton;

import io.skep.api.ClientException;

/// The responses about an instance are inconsistent, most likely because it advanced between two
/// requests. The instance is then read again.
final class Changed extends ClientException {
  private static final long serialVersionUID = 1L;

  /// @param finding the inconsistency, worded to follow "but"
  Changed(String finding) {
    super(
        "Expected the instance to remain unchanged while it is read, but %s. Suspend it at the source, and import again"
            .formatted(finding));
  }
}
