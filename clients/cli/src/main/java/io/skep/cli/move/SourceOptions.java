package io.skep.cli.move;

import io.skep.cli.output.Problem;
import io.skep.mover.Sources;
import io.skep.mover.source.SourceKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// The options of `skep instance import` that kinds of sources declare.
final class SourceOptions {
  private final List<OptionSpec> all = new ArrayList<>();

  /// Adds them to a command, and the kinds to its help.
  SourceOptions(CommandSpec command) {
    var kinds = new ArrayList<>(List.of("", "Sources for --from:"));
    for (SourceKind kind : Sources.all()) {
      kinds.add(escaped("- " + String.join(", ", kind.names()) + " " + kind.description()));
      for (SourceKind.Option option : kind.options())
        if (all.stream().noneMatch(known -> known.longestName().equals(option.name())))
          all.add(spec(option));
    }
    all.forEach(command::addOption);
    command.usageMessage().footer(kinds.toArray(String[]::new));
  }

  /// The values of those that were given.
  ///
  /// @param kind `null` for a file
  /// @throws Problem.Misuse if one is of another kind
  Map<String, List<String>> of(@Nullable SourceKind kind) {
    var given = new LinkedHashMap<String, List<String>>();
    for (OptionSpec option : all) {
      List<String> values = values(option);
      if (values.isEmpty()) continue;
      String name = option.longestName();
      if (kind == null || !takes(kind, name))
        throw new Problem.Misuse("Use %s only with --from %s".formatted(name, takers(name)));
      given.put(name, values);
    }
    return given;
  }

  private static List<String> values(OptionSpec option) {
    Object value = option.getValue();
    if (value instanceof List<?> list) return list.stream().map(String::valueOf).toList();
    return value instanceof Boolean isOn && isOn ? List.of("true") : List.of();
  }

  private static OptionSpec spec(SourceKind.Option option) {
    var spec =
        OptionSpec.builder(option.name())
            .description(
                escaped("With --from " + takers(option.name()) + ": " + option.description()));
    if (option.label().isEmpty()) return spec.type(boolean.class).initialValue(false).build();
    return spec.type(List.class)
        .auxiliaryTypes(String.class)
        .arity("1")
        .paramLabel(option.label())
        .build();
  }

  private static boolean takes(SourceKind kind, String name) {
    return kind.options().stream().anyMatch(option -> option.name().equals(name));
  }

  private static String takers(String name) {
    return String.join(
        " or ",
        Sources.all().stream()
            .filter(kind -> takes(kind, name))
            .map(kind -> kind.names().getFirst())
            .toList());
  }

  /// The library takes the texts of its help for formats, with variables.
  private static String escaped(String text) {
    return text.replace("%", "%%").replace("${", "$${");
  }
}
