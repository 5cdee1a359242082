package io.skep.port.out.backup;

import java.io.IOException;

/// A log no longer has an entry, because a snapshot has replaced it.
public final class DroppedEntryException extends IOException {
  private static final long serialVersionUID = 1;

  public DroppedEntryException(long index) {
    super("log entry %d has been compacted".formatted(index));
  }
}
