package io.skep.adapter.export.host;

import io.skep.domain.access.MaskedVariables;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The settings of one exporter.
///
/// @param id how the configuration and operators call it
/// @param className implements the exporter API
/// @param jar what holds the class; `null` if this program does
/// @param arguments for the exporter, as nested maps
/// @param masked the variables whose values it does not get
public record ExporterSettings(
    String id,
    String className,
    @Nullable Path jar,
    Map<String, Object> arguments,
    MaskedVariables masked) {
  /// One that gets all values.
  public ExporterSettings(
      String id, String className, @Nullable Path jar, Map<String, Object> arguments) {
    this(id, className, jar, arguments, MaskedVariables.NONE);
  }

  /// The same with other masks.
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
