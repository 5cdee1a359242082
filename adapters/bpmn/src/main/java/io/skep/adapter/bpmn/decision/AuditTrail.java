package io.skep.adapter.bpmn.decision;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.bpmn.feel.EmbeddedFeel;
import io.skep.domain.expression.EvaluatedDecision;
import io.skep.domain.expression.EvaluatedDecision.Input;
import io.skep.domain.expression.EvaluatedDecision.MatchedRule;
import io.skep.domain.expression.EvaluatedDecision.Output;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.camunda.dmn.Audit.AuditLogEntry;
import org.camunda.dmn.Audit.DecisionTableEvaluationResult;
import org.camunda.dmn.Audit.EvaluatedInput;
import org.camunda.dmn.Audit.EvaluatedOutput;
import org.camunda.dmn.Audit.EvaluatedRule;
import org.camunda.dmn.parser.FeelExpression;
import org.camunda.dmn.parser.ParsedContext;
import org.camunda.dmn.parser.ParsedDecisionLogic;
import org.camunda.dmn.parser.ParsedDecisionTable;
import org.camunda.dmn.parser.ParsedInvocation;
import org.camunda.dmn.parser.ParsedList;
import org.camunda.dmn.parser.ParsedLiteralExpression;
import org.camunda.dmn.parser.ParsedRelation;
import org.camunda.dmn.parser.ParsedRule;
import scala.collection.Iterable;

/// Converts the DMN library's audit log of an evaluation into the domain's types.
final class AuditTrail {
  private final EmbeddedFeel feel;

  AuditTrail(EmbeddedFeel feel) {
    this.feel = feel;
  }

  List<EvaluatedDecision> read(Iterable<AuditLogEntry> log) {
    var decisions = new ArrayList<EvaluatedDecision>();
    log.iterator().foreach(entry -> decisions.add(read(entry)));
    return List.copyOf(decisions);
  }

  private EvaluatedDecision read(AuditLogEntry entry) {
    var inputs = new ArrayList<Input>();
    var rules = new ArrayList<MatchedRule>();
    if (entry.result() instanceof DecisionTableEvaluationResult table) {
      var indexes = indexes((ParsedDecisionTable) entry.decisionLogic());
      table.inputs().foreach(input -> inputs.add(read(input)));
      table.matchedRules().foreach(rule -> rules.add(read(rule, indexes)));
    }
    return new EvaluatedDecision(
        textOf(entry.id()),
        textOf(entry.name()),
        type(entry.decisionLogic()),
        feel.json(entry.result().result()),
        List.copyOf(inputs),
        List.copyOf(rules));
  }

  /// From 1. By identity, for rules without an id may be equal.
  private static Map<ParsedRule, Integer> indexes(ParsedDecisionTable table) {
    var indexes = new IdentityHashMap<ParsedRule, Integer>();
    table.rules().iterator().foreach(rule -> indexes.put(rule, indexes.size() + 1));
    return indexes;
  }

  private Input read(EvaluatedInput input) {
    String label = input.input().name();
    if (label == null && input.input().expression() instanceof FeelExpression expression)
      label = expression.expression().text();
    return new Input(textOf(input.input().id()), textOf(label), feel.json(input.value()));
  }

  private MatchedRule read(EvaluatedRule evaluated, Map<ParsedRule, Integer> indexes) {
    var outputs = new ArrayList<Output>();
    evaluated.outputs().foreach(output -> outputs.add(read(output)));
    ParsedRule rule = evaluated.rule();
    return new MatchedRule(
        textOf(rule.id()), requireNonNull(indexes.get(rule)), List.copyOf(outputs));
  }

  private Output read(EvaluatedOutput evaluated) {
    var output = evaluated.output();
    String name = output.label() == null ? output.name() : output.label();
    return new Output(textOf(output.id()), textOf(name), feel.json(evaluated.value()));
  }

  /// Ids and names may be left out or empty, which the library reads as `null`.
  private static String textOf(String attribute) {
    return attribute == null ? "" : attribute;
  }

  private static EvaluatedDecision.Type type(ParsedDecisionLogic logic) {
    return switch (logic) {
      case ParsedDecisionTable _ -> EvaluatedDecision.Type.DECISION_TABLE;
      case ParsedLiteralExpression _ -> EvaluatedDecision.Type.LITERAL_EXPRESSION;
      case ParsedContext _ -> EvaluatedDecision.Type.CONTEXT;
      case ParsedRelation _ -> EvaluatedDecision.Type.RELATION;
      case ParsedList _ -> EvaluatedDecision.Type.LIST;
      case ParsedInvocation _ -> EvaluatedDecision.Type.INVOCATION;
      default -> EvaluatedDecision.Type.UNKNOWN;
    };
  }
}
