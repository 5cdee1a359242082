package io.skep.mover.operaton;

import io.skep.api.ClientException;

/// The answers about an instance do not fit together, most likely because it went on between two
/// requests. It is read again.
final class Changed extends ClientException {
  private static final long serialVersionUID = 1L;

  /// @param finding what does not fit, to stand behind "but"
  Changed(String finding) {
    super(
        "Expected the instance to remain unchanged while it is read, but %s. Suspend it at the source, and import again"
            .formatted(finding));
  }
}
