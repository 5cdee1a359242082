package io.skep.adapter.config.source;

/// A value that somebody set.
///
/// @param path normalised by [Paths]
/// @param name as it was written
/// @param origin for messages, such as `config/skep.yaml:12`
public record Setting(String path, String name, String value, String origin) {

  public boolean isVariable() {
    return origin.startsWith("environment");
  }

  Setting with(String other) {
    return new Setting(path, name, other, origin);
  }
}
