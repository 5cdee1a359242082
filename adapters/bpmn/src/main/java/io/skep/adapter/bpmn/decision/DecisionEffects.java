package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.feel.RuleEffects;
import io.skep.adapter.bpmn.feel.SyntaxWalk;
import io.skep.adapter.bpmn.model.xml.UnreadableModelException;
import io.skep.domain.engine.Feature;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.DecisionModel.RuleDifference;
import io.skep.domain.expression.RuleEffect.Kind;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.camunda.dmn.parser.ParsedBusinessKnowledgeModel;
import org.camunda.dmn.parser.ParsedDecision;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.jspecify.annotations.NullMarked;

/// Passes the tables and expressions of a DMN file to [RuleEffects]. A knowledge model counts as a
/// part of each decision that requires it.
@NullMarked
public final class DecisionEffects {
  private DecisionEffects() {}

  /// Adds nothing for a file that cannot be read.
  public static void scan(byte[] content, RuleEffects effects) {
    DmnDecisions model;
    try {
      model = (DmnDecisions) DmnFile.read(content);
    } catch (UnreadableModelException _) {
      return;
    }
    List<RuleDifference> ofTables =
        effects.compares(Feature.STANDARD_DECISIONS) ? model.ruleDifferences() : List.of();
    for (DecisionModel.Decision decision : model.decisions()) {
      RuleEffects.Place place = effects.at(decision.id(), decision.id());
      Set<String> parts = examine(model.parsed(decision.id()), place);
      for (RuleDifference each : ofTables)
        if (parts.contains(each.decisionId()))
          place.add(each.feature(), Kind.CORRECTED, each.text());
    }
  }

  /// Returns the IDs of the decision and its knowledge models.
  private static Set<String> examine(ParsedDecision decision, RuleEffects.Place place) {
    var ids = new HashSet<>(List.of(decision.id()));
    Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    var open = new ArrayDeque<Object>(List.of(decision.logic(), decision.requiredBkms()));
    while (!open.isEmpty()) {
      Object node = open.pop();
      if (!visited.add(node)) continue;
      if (node instanceof ParsedBusinessKnowledgeModel knowledge) ids.add(knowledge.id());
      if (node instanceof ParsedExpression expression) {
        place.expression(expression);
        place.withoutInstance(expression, "If a client evaluates the decision");
      } else {
        SyntaxWalk.parts(node).reversed().forEach(open::push);
      }
    }
    return ids;
  }
}
