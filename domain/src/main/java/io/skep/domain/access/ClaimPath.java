package io.skep.domain.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Locates a value in the claims of a token: a claim name, a dotted path, or a JSONPath of names,
/// indices and wildcards such as `$['org'].groups[*].id`.
public final class ClaimPath {
  private static final Pattern STEP =
      Pattern.compile(
          "\\.(?<plain>[^.\\[\\]()*\\s]++)|\\.?\\['(?<single>[^'\\\\]*+)']"
              + "|\\.?\\[\"(?<double>[^\"\\\\]*+)\"]|\\[(?<index>\\d{1,9})]|\\.\\*|\\[\\*]");

  private final String text;

  /// Empty unless it is a JSONPath.
  private final List<Step> steps;

  private sealed interface Step {
    record Name(String name) implements Step {}

    record Index(int index) implements Step {}

    record Each() implements Step {}
  }

  private ClaimPath(String text, List<Step> steps) {
    this.text = text;
    this.steps = steps;
  }

  /// Reads a path.
  ///
  /// @param text is a JSONPath if it begins with `$.` or `$[`
  /// @throws IllegalArgumentException if it has filters, slices, functions or `..`
  public static ClaimPath parse(String text) {
    if (!text.startsWith("$.") && !text.startsWith("$[")) return new ClaimPath(text, List.of());
    var steps = new ArrayList<Step>();
    Matcher step = STEP.matcher(text);
    for (int at = 1; at < text.length(); at = step.end()) {
      if (!step.region(at, text.length()).lookingAt()) {
        throw new IllegalArgumentException(
            "Expected a JSONPath of names, indices and wildcards such as $['org'].groups[*].id, but '%s' has '%s'"
                .formatted(text, text.substring(at)));
      }
      steps.add(step(step));
    }
    return new ClaimPath(text, List.copyOf(steps));
  }

  /// Returns `null` for a path that only a newer release can parse. Its mapping rule matches no
  /// token.
  public static @Nullable ClaimPath parseOrNull(String path) {
    try {
      return parse(path);
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  private static Step step(Matcher step) {
    for (String form : List.of("plain", "single", "double"))
      if (step.group(form) != null) return new Step.Name(step.group(form));
    String index = step.group("index");
    return index == null ? new Step.Each() : new Step.Index(Integer.parseInt(index));
  }

  /// Returns the value at this path: a list if the path has a wildcard, `null` if nothing matches.
  public @Nullable Object find(Map<String, ?> claims) {
    if (steps.isEmpty()) return dotted(claims, text);
    List<Object> found = List.of(claims);
    for (Step step : steps)
      found =
          found.stream()
              .<Object>flatMap(each -> below(each, step).stream())
              .filter(Objects::nonNull)
              .toList();
    if (found.isEmpty()) return null;
    return steps.contains(new Step.Each()) ? found : found.getFirst();
  }

  /// Returns the strings, numbers and booleans at this path as strings, and flattens lists.
  public List<String> values(Map<String, ?> claims) {
    var values = new ArrayList<String>();
    collect(find(claims), values);
    return values;
  }

  /// Whether the result can depend on the claim with this name.
  public boolean looksAt(String claim) {
    if (steps.isEmpty()) return text.equals(claim) || text.startsWith(claim + ".");
    return !(steps.getFirst() instanceof Step.Name(String name)) || name.equals(claim);
  }

  private static void collect(@Nullable Object found, List<String> values) {
    if (found instanceof Collection<?> list) list.forEach(each -> collect(each, values));
    else if (found != null && !(found instanceof Map<?, ?>)) values.add(found.toString());
  }

  private static Collection<?> below(Object value, Step step) {
    return switch (step) {
      case Step.Name(String name) when value instanceof Map<?, ?> map && map.get(name) != null ->
          List.of(map.get(name));
      case Step.Index(int index) when value instanceof List<?> list && index < list.size() ->
          list.subList(index, index + 1);
      case Step.Each _ when value instanceof List<?> list -> list;
      case Step.Each _ when value instanceof Map<?, ?> map -> map.values();
      default -> List.of();
    };
  }

  /// A dot leads into an object, or is part of a name such as `https://example.com/roles`. Shorter
  /// names are tried first.
  private static @Nullable Object dotted(Map<?, ?> claims, String path) {
    for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
      if (!(claims.get(path.substring(0, dot)) instanceof Map<?, ?> inner)) continue;
      Object found = dotted(inner, path.substring(dot + 1));
      if (found != null) return found;
    }
    return claims.get(path);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ClaimPath path && text.equals(path.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  /// As it was written.
  @Override
  public String toString() {
    return text;
  }
}
