package io.skep.analysis.check;

import java.util.Collection;
import java.util.List;

/// The result of a [ModelCheck].
///
/// @param files the names of the checked resources
/// @param findings sorted by file and line
/// @param searches one for each process of the files that have no error, and one for each decision
///   table, or comparison with forms and decisions, that was left out
public record CheckReport(List<String> files, List<Finding> findings, List<Exploration> searches) {
  /// How far the token flow of a process was explored.
  ///
  /// @param line of the process, from 1; 0 if it is not known
  /// @param processId empty unless it is about the token flow
  /// @param states the number of different states that were visited
  /// @param stoppedEarly why states were left out, as a clause; empty if the search was complete
  public record Exploration(
      String file, int line, String processId, int states, String stoppedEarly) {
    public boolean isComplete() {
      return stoppedEarly.isEmpty();
    }
  }

  /// Whether a deployment of the files would be rejected.
  public boolean hasErrors() {
    return errors() > 0;
  }

  public int errors() {
    return (int) findings.stream().filter(each -> each.rule() == Rule.DEPLOYMENT).count();
  }

  public int warnings() {
    return (int) findings.stream().filter(each -> !each.isNote()).count() - errors();
  }

  /// The same report without the findings of some rules.
  public CheckReport without(Collection<Rule> rules) {
    return new CheckReport(
        files, findings.stream().filter(each -> !rules.contains(each.rule())).toList(), searches);
  }
}
