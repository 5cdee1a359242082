package io.skep.e2e;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;

/// A build of Skep, of this or an earlier release.
///
/// @param home has `bin` and `lib`, or is a checkout that was built
/// @param logicVersion the newest logic version that its engine supports
record SkepBuild(Path home, int logicVersion) {

  /// Reads the logic version from the jar, because no API reports it.
  static SkepBuild in(Path home) throws IOException, ReflectiveOperationException {
    Path installed = home.resolve("lib/skep.jar");
    Path jar = Files.exists(installed) ? installed : home.resolve("bootstrap/target/skep.jar");
    URL[] classPath = {jar.toRealPath().toUri().toURL()};
    try (var loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
      Class<?> engine = loader.loadClass("io.skep.domain.engine.Engine");
      return new SkepBuild(home, engine.getField("LOGIC_VERSION").getInt(null));
    }
  }
}
