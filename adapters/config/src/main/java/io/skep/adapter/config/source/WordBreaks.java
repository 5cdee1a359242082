package io.skep.adapter.config.source;

import io.skep.adapter.config.Catalogue;
import io.skep.adapter.config.KnownKey;
import io.skep.adapter.config.Paths;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Resolves the underscores in environment variables. Spring Boot reads `_` as a dot or a dash:
/// `SERVER_SSL_KEY_STORE` is `server.ssl.key-store`. Only the known key names can decide which.
final class WordBreaks {
  /// Paths of known names and of their parents, by their letters without dots.
  private final Map<String, String> byLetters = new HashMap<>();

  WordBreaks(List<Catalogue> catalogues) {
    for (Catalogue catalogue : catalogues) {
      catalogue.names().forEach(this::add);
      for (KnownKey known : catalogue.known()) add(known.name());
    }
  }

  private void add(String name) {
    String path = Paths.ofName(name);
    if (!Paths.isSprings(path)) return;
    int star = path.indexOf(".*");
    path = (star < 0 ? path : path.substring(0, star)) + ".";
    for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
      String parent = path.substring(0, dot);
      byLetters.putIfAbsent(parent.replace(".", ""), parent);
    }
  }

  /// The path with its longest known beginning spelt as the key is.
  String resolve(String path) {
    for (int end = path.length(); end > 0; end = path.lastIndexOf('.', end - 1)) {
      String known = byLetters.get(path.substring(0, end).replace(".", ""));
      if (known != null) return known + joined(path.substring(end));
    }
    return path;
  }

  /// Names of two words that stand behind an id or an index, where no known name leads.
  private static String joined(String rest) {
    return rest.replaceFirst("^(\\.[^.]+)\\.(class)\\.(name)$", "$1.$2$3")
        .replaceFirst("^(\\.[^.]+)\\.(jar)\\.(path)$", "$1.$2$3")
        .replaceFirst("\\.show\\.(details|components|values)$", ".show$1");
  }
}
