package io.skep.adapter.config.source;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Configuration.Value;
import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.config.Locations;
import io.skep.adapter.config.value.Blanks;
import io.skep.adapter.config.value.FilePaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The data directory that belongs to a configuration file, named in `FILE.data-directory` beside
/// it. This lets a package give the service and `skep restore` the same directory without editing
/// the administrator's file.
///
/// @param note the file that names it
public record ServiceDirectory(Path note, Path directory) {

  /// Finds the note beside the last file that has one.
  ///
  /// @param files configuration files; later ones override earlier ones
  /// @throws ConfigurationException if there is a note that names no directory
  public static Optional<ServiceDirectory> beside(List<Path> files) {
    return files.reversed().stream()
        .map(file -> file.resolveSibling(file.getFileName() + ".data-directory"))
        .filter(Files::exists)
        .findFirst()
        .map(ServiceDirectory::read);
  }

  private static ServiceDirectory read(Path note) {
    try {
      String text = Blanks.strip(TextFile.read(note, note));
      if (text.lines().count() != 1)
        throw new ConfigurationException(
            "%s must have one line with a directory, but it holds '%s'".formatted(note, text));
      return new ServiceDirectory(note, note.resolveSibling(FilePaths.of(text)));
    } catch (IOException e) {
      throw new ConfigurationException("Cannot read %s: %s".formatted(note, e));
    }
  }

  /// It is the default, and while it holds data it goes over the files: the service of earlier
  /// packages kept its data there whatever they said, and would now start without them.
  ///
  /// @param named what the files say, or the key's default
  public Value<Path> orElse(Value<Path> named, Locations locations, Consumer<String> warnings) {
    var own = new Value<>(named.key(), directory, note.toString());
    if (named.source().equals(Configuration.DEFAULT)) return own;
    Path other = locations.absolute(named.value());
    if (!Locations.holdsData(directory) || isSame(other)) return named;
    warnings.accept(
        "%s names the data directory %s, but the broker uses the existing data in %s. Move the data to the named directory while the broker is stopped"
            .formatted(named.source(), other, directory));
    return own;
  }

  private boolean isSame(Path other) {
    try {
      return Files.isSameFile(directory, other);
    } catch (IOException _) {
      return false;
    }
  }
}
