package io.skep.bootstrap.training;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;

/// Loads the classes needed at startup on a separate thread, while another thread reads the
/// configuration. In a JVM that has not seen them, class loading is most of the startup time.
///
/// They are listed in `start-classes.txt`, as `-Xlog:class+load` prints them. An unlisted class is
/// loaded on demand, and a listed class that no longer exists is ignored.
public final class ClassPreloader {
  private static final String LIST = "/io/skep/bootstrap/start-classes.txt";

  private ClassPreloader() {}

  /// Starts loading, and returns immediately.
  public static void start() {
    Thread.ofPlatform().daemon().name("load-ahead").start(() -> load(names()));
  }

  static List<String> names() {
    try (var list = ClassPreloader.class.getResourceAsStream(LIST)) {
      return new String(list.readAllBytes(), UTF_8).lines().toList();
    } catch (IOException _) {
      return List.of();
    }
  }

  /// Loads classes, and returns how many of them exist.
  static int load(List<String> names) {
    int loaded = 0;
    for (String name : names) {
      try {
        // Not initialized: two threads that do so may wait for each other. This verifies them,
        // though.
        var _ =
            Class.forName(name, false, ClassPreloader.class.getClassLoader())
                .getDeclaredConstructors();
        loaded++;
      } catch (ClassNotFoundException | LinkageError _) {
        // The start will say so if it needs it.
      }
    }
    return loaded;
  }
}
