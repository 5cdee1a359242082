package io.skep.domain.engine.process.deployment;

import java.util.Arrays;

/// A deployed file.
///
/// @param name the file's name, whose ending tells the language
/// @param content not to be written to
public record Resource(String name, byte[] content) {
  /// Whether another file has the same name and content.
  public boolean isSameAs(Resource other) {
    return name.equals(other.name) && Arrays.equals(content, other.content);
  }
}
