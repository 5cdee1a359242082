package io.skep.e2e.faults;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/// Moves the system clock of one process with libfaketime. Its monotonic clock stays right.
record FakeClock(Path file) {

  /// Finds the library where Debian and Fedora install it.
  static Optional<Path> library() {
    return Stream.of("/usr/lib/x86_64-linux-gnu", "/usr/lib/aarch64-linux-gnu", "/usr/lib64")
        .map(directory -> Path.of(directory, "faketime/libfaketimeMT.so.1"))
        .filter(Files::exists)
        .findFirst();
  }

  /// Makes a process that has not started yet use this clock.
  void install(SkepProcess process) {
    setOffset(Duration.ZERO);
    process
        .with("LD_PRELOAD", library().orElseThrow())
        .with("FAKETIME_TIMESTAMP_FILE", file)
        .with("FAKETIME_CACHE_DURATION", 1)
        .with("FAKETIME_DONT_FAKE_MONOTONIC", 1)
        // With this workaround for old C libraries, the JVM's timed waits return at once.
        .with("FAKETIME_FORCE_MONOTONIC_FIX", 0)
        .with("NO_FAKE_STAT", 1);
  }

  /// Takes effect within two seconds.
  void setOffset(Duration offset) {
    try {
      Path next = file.resolveSibling(file.getFileName() + ".new");
      Files.writeString(next, (offset.isNegative() ? "" : "+") + offset.toSeconds() + "\n");
      Files.move(next, file, ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
