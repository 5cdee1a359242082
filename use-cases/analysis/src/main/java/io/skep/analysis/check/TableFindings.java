package io.skep.analysis.check;

import io.skep.analysis.check.CheckReport.Exploration;
import io.skep.domain.expression.DecisionOutline;
import io.skep.domain.expression.DecisionOutline.Fault;
import io.skep.domain.expression.DecisionOutline.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The findings in the decision tables of one file.
record TableFindings(DecisionOutline outline, SourceFile source) {
  /// Of one rule in a file. One mistake, such as a wrong hit policy, can concern every row.
  private static final int MAX_FINDINGS = 20;

  /// @param variables the names that the processes and forms use
  List<Finding> warnings(Set<String> variables) {
    List<Fault> faults =
        outline.faults().stream()
            .filter(fault -> fault.kind() != Kind.BARE_WORD || !variables.contains(fault.word()))
            .toList();
    var findings = new ArrayList<Finding>();
    var counts = new HashMap<Rule, Integer>();
    for (Fault fault : faults) {
      Rule rule = ruleOf(fault.kind());
      if (rule == null) continue;
      int count = counts.merge(rule, 1, Integer::sum);
      if (count > MAX_FINDINGS) continue;
      String message = fault.text();
      if (count == MAX_FINDINGS) {
        long more = faults.stream().filter(each -> each.kind() == fault.kind()).count() - count;
        if (more > 0) message += " The file has %d more of this kind.".formatted(more);
      }
      findings.add(source.finding(rule, "", fault.elementId(), message).at(fault.place()));
    }
    return findings;
  }

  private static @Nullable Rule ruleOf(Kind kind) {
    return switch (kind) {
      case OVERLAP -> Rule.TABLE_OVERLAP;
      case GAP -> Rule.TABLE_GAP;
      case VALUE -> Rule.TABLE_VALUE;
      case BARE_WORD -> Rule.UNQUOTED_STRING;
      case SYNTAX, TOO_LARGE -> null;
    };
  }

  /// The tables that were not searched completely.
  List<Exploration> incompleteSearches() {
    return outline.faults().stream()
        .filter(fault -> fault.kind() == Kind.TOO_LARGE)
        .map(
            fault ->
                new Exploration(
                    source.name(),
                    source.line(fault.elementId()),
                    "",
                    0,
                    "t%s is too large to compare all of its rows"
                        .formatted(fault.place().substring(1))))
        .toList();
  }

  /// Puts the row and column before an error that is about a cell of this file.
  Finding withPlace(Finding error) {
    if (!error.file().equals(source.name())) return error;
    for (Fault cell : outline.faults()) {
      if (cell.kind() != Kind.SYNTAX || !cell.elementId().equals(error.elementId())) continue;
      // The cells of a row share its ID if they have none.
      boolean isEmpty = cell.text().isBlank() || cell.text().strip().equals("-");
      String quoted = isEmpty ? "Must have an expression" : "'" + cell.text() + "'";
      if (error.message().replace("`", "").contains(quoted.replace("`", "")))
        return error.at(cell.place());
    }
    return error;
  }
}
