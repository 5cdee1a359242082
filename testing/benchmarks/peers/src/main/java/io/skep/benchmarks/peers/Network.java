package io.skep.benchmarks.peers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// What this process, and whatever it starts, can reach.
final class Network {
  /// Of the reader's own namespace, also those that are down or have no address.
  private static final Path INTERFACES = Path.of("/proc/self/net/dev");

  private Network() {}

  /// @param peer that may call other hosts, as Restate does at its start to ask for a newer version
  /// @throws IllegalStateException unless this is a network namespace that has only loopback
  static void requireOnlyLoopback(String peer) throws IOException {
    requireOnlyLoopback(
        peer, Files.exists(INTERFACES) ? Files.readAllLines(INTERFACES) : List.of());
  }

  /// @param table the lines of `/proc/net/dev`
  static void requireOnlyLoopback(String peer, List<String> table) {
    List<String> names =
        table.stream()
            .filter(line -> line.contains(":"))
            .map(line -> line.substring(0, line.indexOf(':')).strip())
            .toList();
    if (names.equals(List.of("lo"))) return;
    throw new IllegalStateException(
        "Expected a network namespace that has only loopback for %s, but the interfaces are %s. Start it by testing/benchmarks/run peers, on Linux"
            .formatted(peer, names));
  }
}
