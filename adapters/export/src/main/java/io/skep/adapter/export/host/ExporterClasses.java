package io.skep.adapter.export.host;

import io.camunda.zeebe.exporter.api.Exporter;
import java.net.MalformedURLException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/// Loads and instantiates the configured exporter classes. A jar is loaded once, however many
/// exporters it has.
final class ExporterClasses {
  private final Map<Path, ClassLoader> loaders = new LinkedHashMap<>();

  /// @throws IllegalArgumentException if the exporter cannot be loaded; the message names what is
  ///   missing, and the configuration key
  synchronized Exporter make(ExporterSettings settings) {
    ClassLoader loader =
        settings.jar() == null
            ? ExporterClasses.class.getClassLoader()
            : loaders.computeIfAbsent(settings.jar(), jar -> open(jar, settings));
    try {
      Class<?> type = Class.forName(settings.className(), true, loader);
      if (!Exporter.class.isAssignableFrom(type))
        throw wrong(settings, "className", "a class that implements " + Exporter.class.getName());
      var constructor = type.getDeclaredConstructor();
      constructor.setAccessible(true);
      return (Exporter) constructor.newInstance();
    } catch (ClassNotFoundException e) {
      String where =
          settings.jar() == null ? "Skep's class path; jarPath is not set" : "its jarPath";
      throw wrong(settings, "className", "a class in " + where);
    } catch (ReflectiveOperationException | LinkageError e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      var wrong = wrong(settings, "className", "a class with a no-argument constructor");
      throw new IllegalArgumentException(wrong.getMessage() + ": " + cause, e);
    }
  }

  private static ClassLoader open(Path jar, ExporterSettings settings) {
    if (!Files.isReadable(jar) || Files.isDirectory(jar))
      throw wrong(settings, "jarPath", "a readable jar");
    try {
      return new JarClassLoader(jar.toUri().toURL(), ExporterClasses.class.getClassLoader());
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static IllegalArgumentException wrong(
      ExporterSettings settings, String key, String expected) {
    Object value = key.equals("jarPath") ? settings.jar() : settings.className();
    return new IllegalArgumentException(
        "Expected zeebe.broker.exporters.%s.%s to name %s, but it is '%s'"
            .formatted(settings.id(), key, expected, value));
  }
}
