package io.skep.port.out.backup;

import java.io.IOException;

/// A file of a [PartitionCopy] does not match its checksum on the broker's own disk.
public final class DamagedFileException extends IOException {
  private static final long serialVersionUID = 1;

  private final String name;

  /// @param name see [PartitionCopy.CopiedFile#name]
  public DamagedFileException(String name) {
    super("Expected '%s' to be intact, but it is damaged on disk".formatted(name));
    this.name = name;
  }

  public String name() {
    return name;
  }
}
