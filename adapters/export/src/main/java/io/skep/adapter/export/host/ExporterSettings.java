package io.skep.adapter.export.host;

import io.skep.domain.access.MaskedVariables;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The settings of one exporter.
///
/// @param id the exporter's name in the configuration and for operators
/// @param className the class that implements the exporter API
/// @param jar the jar that contains the class; `null` for Skep's class path
/// @param arguments the exporter's arguments, as nested maps
/// @param masked the variables whose values are hidden from the exporter
public record ExporterSettings(
    String id,
    String className,
    @Nullable Path jar,
    Map<String, Object> arguments,
    MaskedVariables masked) {
  /// Creates settings without masked variables.
  public ExporterSettings(
      String id, String className, @Nullable Path jar, Map<String, Object> arguments) {
    this(id, className, jar, arguments, MaskedVariables.NONE);
  }

  /// Returns a copy with other masked variables.
  public ExporterSettings masking(MaskedVariables masked) {
    return new ExporterSettings(id, className, jar, arguments, masked);
  }

  /// Returns the settings of the built-in exporter that writes records to a file as JSON lines.
  public static ExporterSettings jsonLines(Path file) {
    return new ExporterSettings(
        JsonLinesExporter.ID,
        JsonLinesExporter.class.getName(),
        null,
        Map.of(JsonLinesExporter.FILE, file.toString()));
  }
}
