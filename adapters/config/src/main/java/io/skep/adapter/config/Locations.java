package io.skep.adapter.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Where paths start: `~` is the home directory, and what is not absolute starts where the process
/// was started.
///
/// @param installation where `bin` is. Relative paths started there once, and what they led to is
///   still found
public record Locations(Path workingDirectory, Path installation, Path userHome) {

  public Path absolute(Path path) {
    if (path.startsWith("~")) {
      return path.getNameCount() == 1
          ? userHome
          : userHome.resolve(path.subpath(1, path.getNameCount()));
    }
    return workingDirectory.resolve(path);
  }

  /// A file that may be in the installation directory instead.
  Path file(Path path) {
    Path there = installation.resolve(path);
    return Files.exists(absolute(path)) || !Files.exists(there) ? absolute(path) : there;
  }

  /// A broker's data directory, which is in the installation directory if it has been used there
  /// and not here. An empty one may be the mount point of a disk that is meant for the data.
  Path data(Path path) {
    Path here = absolute(path);
    Path there = installation.resolve(path);
    if (holdsData(here)) return here;
    if (holdsData(there)) return there;
    return Files.exists(here) || !Files.exists(there) ? here : there;
  }

  /// What a broker would not read.
  ///
  /// @return empty if there is nothing to tell
  Optional<String> otherData(Path path) {
    Path here = absolute(path);
    Path there = installation.resolve(path);
    if (here.equals(there) || !holdsData(here) || !holdsData(there)) return Optional.empty();
    return Optional.of(
        "Broker data also exists in %s. Using the data in %s".formatted(there, here));
  }

  /// Whether a broker has kept data there.
  public static boolean holdsData(Path directory) {
    return Files.exists(directory.resolve("raft"));
  }
}
