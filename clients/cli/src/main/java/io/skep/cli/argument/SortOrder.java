package io.skep.cli.argument;

import io.skep.api.Search;
import io.skep.cli.output.Problem;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The option `--sort` of a list. The server sorts, so the order covers all matches, and not only
/// the listed ones.
///
/// @param fields the API's field for each column that can be sorted by
public record SortOrder(Map<String, String> fields) {
  /// Ends the help text of the option.
  public static final String HELP = "; add :desc for descending order";

  /// Replaces the order of a search, unless the option is not given.
  ///
  /// @param typed a column, optionally followed by `:asc` or `:desc`
  /// @throws Problem.Misuse if it is something else
  public Search apply(@Nullable String typed, Search search) {
    if (typed == null) return search;
    String[] parts = typed.toLowerCase(Locale.ROOT).split(":", 2);
    String field = fields.get(parts[0]);
    String direction = parts.length == 1 ? "asc" : parts[1];
    if (field == null || !direction.matches("asc|desc"))
      throw new Problem.Misuse(
          "Cannot sort by '%s'. Use one of %s%s"
              .formatted(typed, String.join(", ", new TreeSet<>(fields.keySet())), HELP));
    return search.sorted(field, direction.toUpperCase(Locale.ROOT));
  }
}
