package io.skep.adapter.config.source;

import io.skep.adapter.config.Catalogue;
import io.skep.adapter.config.Distance;
import io.skep.adapter.config.Paths;
import java.util.List;
import java.util.regex.Pattern;

/// The names of the keys that protect a cluster. A variable that misspells the prefix of such a key
/// would be taken for another program's, and the protection would be off without a message.
final class RequirementNames {
  private static final Pattern GUARD =
      Pattern.compile(
          "skep\\.(access|personaldata|cluster)\\..+"
              + "|(zeebe|camunda)\\.(.+\\.)?(security|multitenancy)\\..+");

  /// How many letters a near miss may get wrong.
  private static final int MAX_DISTANCE = 2;

  private final List<String> names;

  RequirementNames(List<Catalogue> catalogues) {
    names =
        catalogues.stream()
            .flatMap(catalogue -> catalogue.names().stream())
            .map(Paths::ofName)
            .filter(path -> GUARD.matcher(path).matches())
            .map(RequirementNames::letters)
            .distinct()
            .toList();
  }

  /// Whether a path differs from one of these names only in its word breaks and a few letters.
  boolean isNear(String path) {
    String letters = letters(path);
    return names.stream()
        .filter(name -> Math.abs(name.length() - letters.length()) <= MAX_DISTANCE)
        .anyMatch(name -> Distance.between(name, letters) <= MAX_DISTANCE);
  }

  private static String letters(String path) {
    return path.replace(".", "");
  }
}
