package io.skep.devtools.dev;

import io.skep.api.ClientException;
import io.skep.cli.argument.ModelFolder;
import java.io.IOException;
import java.nio.file.FileSystemException;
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
import org.jspecify.annotations.Nullable;

/// Waits for changes of the files in a folder. It compares sizes and modification times, because
/// file system events do not arrive in many containers and network folders.
final class FolderWatch {
  private static final Duration INTERVAL = Duration.ofMillis(100);

  /// An editor can save in several steps, and a checkout changes several files.
  private static final Duration QUIET_PERIOD = Duration.ofMillis(40);

  /// In a large folder, the pause is this many times as long as listing the files.
  private static final int PAUSE_FACTOR = 5;

  private record Version(long size, FileTime modified) {}

  /// @param problem why the folder cannot be listed; it then has no files
  private record Listing(Map<Path, Version> files, @Nullable String problem) {}

  private final Path folder;
  private final Predicate<Path> isWatched;
  private Listing known;

  FolderWatch(Path folder, Predicate<Path> isWatched) {
    this.folder = folder;
    this.isWatched = isWatched;
    known = list();
  }

  /// The watched files as of the last change, in sorted order.
  List<Path> files() {
    return List.copyOf(known.files().keySet());
  }

  /// Why the folder could not be listed at the last change; `null` if it could.
  @Nullable String problem() {
    return known.problem();
  }

  /// Returns the files that were added, changed or deleted since the last call, in sorted order.
  /// There are none if only the [#problem] has changed.
  List<Path> awaitChange() throws InterruptedException {
    Listing previous = known;
    while (true) {
      long startNanos = System.nanoTime();
      Listing current = list();
      boolean hasChanged = !current.equals(known);
      if (hasChanged && current.equals(previous)) return accept(current);
      previous = current;
      long pauseNanos =
          Math.max(INTERVAL.toNanos(), (System.nanoTime() - startNanos) * PAUSE_FACTOR);
      Thread.sleep(hasChanged ? QUIET_PERIOD : Duration.ofNanos(pauseNanos));
    }
  }

  private List<Path> accept(Listing current) {
    var changed = new TreeSet<>(known.files().keySet());
    changed.addAll(current.files().keySet());
    changed.removeIf(file -> Objects.equals(known.files().get(file), current.files().get(file)));
    known = current;
    return List.copyOf(changed);
  }

  private Listing list() {
    var versions = new TreeMap<Path, Version>();
    try {
      for (Path file : ModelFolder.find(folder, isWatched, null)) {
        var attributes = Files.readAttributes(file, BasicFileAttributes.class);
        versions.put(
            file.normalize(), new Version(attributes.size(), attributes.lastModifiedTime()));
      }
    } catch (IOException e) {
      // If a file has only disappeared during the listing, the next listing differs again.
      Object place = e instanceof FileSystemException failed ? failed.getFile() : folder;
      return new Listing(
          Map.of(), "Cannot read '%s': %s".formatted(place, ClientException.reason(e)));
    }
    return new Listing(versions, null);
  }
}
