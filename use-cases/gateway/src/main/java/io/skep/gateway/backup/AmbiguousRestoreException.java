package io.skep.gateway.backup;

import java.io.IOException;
import java.util.Map;

/// The store has backups of several clusters, and only the operator knows which one is meant.
public final class AmbiguousRestoreException extends IOException {
  private static final long serialVersionUID = 1;

  private final transient Map<RestoreRequest, String> choices;

  AmbiguousRestoreException(Map<RestoreRequest, String> choices) {
    super(
        "Expected the backups of one cluster, but the store has those of %d, and none was restored in place of the others"
            .formatted(choices.size()));
    this.choices = choices;
  }

  /// A request for each cluster with its description, oldest cluster first.
  public Map<RestoreRequest, String> choices() {
    return choices;
  }
}
