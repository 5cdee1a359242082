package io.skep.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The headers of a request.
@FunctionalInterface
public interface Headers {
  /// A header's first value, `null` if there is none of this name.
  ///
  /// @param name in lower case
  @Nullable String get(String name);

  /// All values of a header joined by commas, `null` if there is none of this name.
  ///
  /// @param name in lower case
  default @Nullable String joined(String name) {
    return get(name);
  }

  /// The names of all headers in lower case, each once. Empty for a request that came over no
  /// connection.
  default List<String> names() {
    return List.of();
  }
}
