package io.skep.adapter.config.source;

import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.config.Paths;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Properties;
import java.util.TreeSet;

/// Settings from a file such as `application.properties`.
final class PropertiesSource {
  static final String ENDING = ".properties";

  private PropertiesSource() {}

  /// @param shown the path as messages show it
  /// @throws ConfigurationException if the file cannot be read
  static Document read(Path path, Path shown) {
    var properties = new Properties();
    try {
      properties.load(new StringReader(TextFile.read(path, shown)));
    } catch (IOException | IllegalArgumentException e) {
      throw new ConfigurationException(
          "Cannot read the configuration file %s: %s".formatted(shown, e));
    }
    var settings = new ArrayList<Setting>();
    for (String name : new TreeSet<>(properties.stringPropertyNames())) {
      settings.add(
          new Setting(Paths.ofName(name), name, properties.getProperty(name), shown.toString()));
    }
    return new Document(settings);
  }
}
