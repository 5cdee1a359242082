package io.skep.devtools.dev;

import io.skep.cli.argument.ModelFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Waits for changes of the files in a folder. It compares sizes and modification times, because
/// file system events do not arrive in many containers and network folders.
final class FolderWatch {
  private static final Duration INTERVAL = Duration.ofMillis(100);

  /// An editor can save in several steps, and a checkout changes several files.
  private static final Duration QUIET_PERIOD = Duration.ofMillis(40);

  /// In a large folder, the pause is this many times as long as listing the files.
  private static final int PAUSE_FACTOR = 5;

  private record Version(long size, FileTime modified) {}

  private final Path folder;
  private final Predicate<Path> isWatched;
  private Map<Path, Version> known;

  FolderWatch(Path folder, Predicate<Path> isWatched) {
    this.folder = folder;
    this.isWatched = isWatched;
    known = list();
  }

  /// The watched files as of the last change, in sorted order.
  List<Path> files() {
    return List.copyOf(known.keySet());
  }

  /// Returns the files that were added, changed or deleted since the last call, in sorted order.
  List<Path> awaitChange() throws InterruptedException {
    Map<Path, Version> previous = known;
    while (true) {
      long startNanos = System.nanoTime();
      Map<Path, Version> current = list();
      boolean hasChanged = !current.equals(known);
      if (hasChanged && current.equals(previous)) return accept(current);
      previous = current;
      long pauseNanos =
          Math.max(INTERVAL.toNanos(), (System.nanoTime() - startNanos) * PAUSE_FACTOR);
      Thread.sleep(hasChanged ? QUIET_PERIOD : Duration.ofNanos(pauseNanos));
    }
  }

  private List<Path> accept(Map<Path, Version> current) {
    var changed = new TreeSet<>(known.keySet());
    changed.addAll(current.keySet());
    changed.removeIf(file -> Objects.equals(known.get(file), current.get(file)));
    known = current;
    return List.copyOf(changed);
  }

  private Map<Path, Version> list() {
    var versions = new TreeMap<Path, Version>();
    try {
      for (Path file : ModelFolder.find(folder, isWatched, null)) {
        var attributes = Files.readAttributes(file, BasicFileAttributes.class);
        versions.put(
            file.normalize(), new Version(attributes.size(), attributes.lastModifiedTime()));
      }
    } catch (IOException _) {
      // A file or the folder has disappeared during the listing. The next listing differs again.
      versions.clear();
    }
    return versions;
  }
}
