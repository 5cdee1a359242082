package io.skep.cli.definition;

import io.skep.cli.output.Table;
import java.util.List;

/// Shows the rules of the versions that do not have the current ones.
final class RulesColumn {
  /// The rules that a new file gets from a server of this release.
  private static final String CURRENT = "0.6";

  private RulesColumn() {}

  /// @param rules one for each row; empty where the server reports none
  static void addTo(Table table, List<String> rules) {
    table.optionalColumn(
        "RULES", rules.stream().map(each -> each.equals(CURRENT) ? "" : each).toList());
  }
}
