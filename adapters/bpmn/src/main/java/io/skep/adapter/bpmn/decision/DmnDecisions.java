package io.skep.adapter.bpmn.decision;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.EvaluationContext;
import java.util.List;
import java.util.Set;
import org.camunda.bpm.model.dmn.instance.Definitions;
import org.camunda.dmn.parser.ParsedDecision;
import org.camunda.dmn.parser.ParsedDmn;
import org.jspecify.annotations.Nullable;

/// The decisions of a DMN file, with their syntax trees.
final class DmnDecisions implements DecisionModel {
  private final ParsedDmn parsed;
  private final Set<String> parameters;
  private final Tables tables;
  private final String emptyNames;
  private final SelectedRules selected;
  private final String id;
  private final String name;
  private final String namespace;
  private final List<Decision> decisions;

  /// @param parameters names of the parameters of all knowledge models
  /// @param emptyNames see [MissingParts#emptyNames]
  DmnDecisions(
      ParsedDmn parsed,
      Definitions definitions,
      List<Decision> decisions,
      Set<String> parameters,
      Tables tables,
      String emptyNames,
      SelectedRules selected) {
    this.parsed = parsed;
    this.tables = tables;
    this.emptyNames = emptyNames;
    this.selected = selected;
    this.parameters = parameters;
    this.decisions = List.copyOf(decisions);
    id = definitions.getId();
    name = definitions.getName() == null ? "" : definitions.getName();
    namespace = definitions.getNamespace() == null ? "" : definitions.getNamespace();
  }

  ParsedDecision parsed(String decisionId) {
    return parsed.decisionsById().apply(decisionId);
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String namespace() {
    return namespace;
  }

  @Override
  public @Nullable ModelRules rules() {
    return selected.rules();
  }

  @Override
  public String objections(ModelRules rules) {
    return selected.problems()
        + (rules.has(Feature.STANDARD_DECISIONS) ? tables.problems() + emptyNames : "");
  }

  @Override
  public List<RuleDifference> ruleDifferences() {
    return TableDifferences.of(tables.all());
  }

  @Override
  public List<Decision> decisions() {
    return decisions;
  }

  @Override
  public DecisionOutcome evaluate(String decisionId, EvaluationContext context) {
    return DecisionEvaluation.evaluate(parsed, tables, decisionId, parameters, context);
  }
}
