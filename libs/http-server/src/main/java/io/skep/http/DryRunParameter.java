package io.skep.http;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/// The query parameter by which a client asks that a request changes nothing. A server that ignored
/// it would make the change, so it is recognized in every spelling.
public final class DryRunParameter {
  /// The documented spelling.
  public static final String NAME = "dryRun";

  private static final Set<String> OFF = Set.of("false", "0", "no", "off");

  private DryRunParameter() {}

  /// Whether the query has it with any value that does not turn it off, or without a value.
  ///
  /// @throws Problem if the query is malformed
  public static boolean isSet(Target target) {
    if (target.query().isEmpty()) return false;
    return target.allParameters().entrySet().stream()
        .filter(each -> isSpelling(each.getKey()))
        .flatMap(each -> each.getValue().stream())
        .anyMatch(value -> !OFF.contains(value.toLowerCase(Locale.ROOT)));
  }

  /// The names of the query's other parameters, one of which may be this one with a typo.
  ///
  /// @throws Problem if the query is malformed
  public static List<String> others(Target target) {
    return target.parameters().keySet().stream().filter(name -> !isSpelling(name)).toList();
  }

  private static boolean isSpelling(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "").contains("dryrun");
  }
}
