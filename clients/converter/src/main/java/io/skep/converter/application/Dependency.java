package io.skep.converter.application;

import java.nio.file.Path;

/// An artifact that a build file names.
///
/// @param version empty if there is none; it has a `$` if a variable in it is unknown
/// @param line from 1
record Dependency(String group, String artifact, String version, Use use, Path file, int line) {

  /// How the build uses an artifact.
  enum Use {
    /// A dependency of the main code.
    MAIN,
    TEST,
    /// A parent or a plugin.
    BUILD,
    /// Only its version is declared, as for a BOM.
    VERSION
  }

  String name() {
    return group + ":" + artifact;
  }
}
