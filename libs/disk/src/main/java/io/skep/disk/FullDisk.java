package io.skep.disk;

import io.skep.port.out.LogException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tells a disk that is full, and may have room again, from one that fails.
public final class FullDisk {
  private static final List<String> SAID =
      List.of("No space left on device", "Disk quota exceeded");

  /// Fewer than a checkpoint syncs at a time.
  private static final long NOTHING_LEFT_BYTES = 4 << 20;

  private static final String WAY_OUT =
      "free some space there, and restart this broker: acknowledged data is intact";

  private FullDisk() {}

  /// What the operator is to be told of a failure. The operating system only says that there is no
  /// space.
  ///
  /// @param directory that was written to
  /// @return the failure itself if it is another
  public static Throwable explain(Throwable failure, Path directory) {
    String problem = problem(failure, directory);
    return problem == null ? failure : new LogException(problem, failure);
  }

  /// A sentence without its stop, `null` if the disk is not full.
  public static String problem(Throwable failure, Path directory) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException e && isCauseOf(e, directory)) {
        return "Expected free space on the disk of '%s', but it is full (%s): %s"
            .formatted(directory, e.getMessage(), WAY_OUT);
      }
    }
    return null;
  }

  /// Whether a write or sync in that directory failed for want of room. What the operating system
  /// says of it depends on its language, so the disk is asked as well.
  public static boolean isCauseOf(IOException failure, Path directory) {
    String message = String.valueOf(failure.getMessage());
    if (SAID.stream().anyMatch(message::contains)) return true;
    try {
      return Files.getFileStore(directory).getUsableSpace() < NOTHING_LEFT_BYTES;
    } catch (IOException e) {
      return false;
    }
  }
}
