package io.skep.cli.argument;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import picocli.CommandLine.Option;

/// The option that selects by the values of variables.
public final class VariableFilter {
  @Option(
      names = {"--where", "-w"},
      paramLabel = "NAME=VALUE",
      description =
          "Filter by variable: zip=80*, customer.name=Ada, or with != > >= < <=. If repeated, all conditions must match")
  private List<String> terms = List.of();

  public boolean isEmpty() {
    return terms.isEmpty();
  }

  /// What a filter takes as `variables`, `processInstanceVariables` or `localVariables`.
  ///
  /// @throws Problem.Misuse if a term is not understood
  public ArrayNode read() {
    ArrayNode entries = JsonNodeFactory.instance.arrayNode();
    for (String term : terms) entries.add(VariableTerm.parse(term));
    return entries;
  }
}
