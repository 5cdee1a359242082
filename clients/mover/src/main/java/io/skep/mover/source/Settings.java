package io.skep.mover.source;

import io.skep.api.ClientException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What the user has said of a source.
///
/// @param locations the arguments that are no options: an address, or files
/// @param options the values of the [SourceKind#options] that were given, by their names; a switch
///   has "true"
/// @param environment variables, with the credentials that `SourceEndpoint.open` reads
/// @param status takes a line that says what takes long just now, such as "Reading records:
///   40,000". It is shown at a terminal only, in place of the one before
public record Settings(
    List<String> locations,
    Map<String, List<String>> options,
    Scope scope,
    Map<String, String> environment,
    Evaluator evaluator,
    Consumer<String> status) {

  /// All instances at one location, without options or credentials.
  public static Settings of(String location, Evaluator evaluator) {
    return new Settings(List.of(location), Map.of(), Scope.ALL, Map.of(), evaluator, _ -> {});
  }

  /// The only location.
  ///
  /// @throws ClientException.Misuse unless there is exactly one
  public String location() {
    if (locations.size() == 1) return locations.getFirst();
    throw new ClientException.Misuse(
        locations.isEmpty()
            ? "Add the address of the source"
            : "Use one address of the source, not " + locations);
  }

  /// The last value of an option; `null` if it was not given.
  public @Nullable String option(String name) {
    List<String> values = values(name);
    return values.isEmpty() ? null : values.getLast();
  }

  public List<String> values(String name) {
    return options.getOrDefault(name, List.of());
  }

  public boolean has(String name) {
    return options.containsKey(name);
  }

  /// Without the environment, which has secrets.
  @Override
  public String toString() {
    return "Settings" + options;
  }
}
