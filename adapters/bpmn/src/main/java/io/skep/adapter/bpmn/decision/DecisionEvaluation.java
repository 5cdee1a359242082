package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.feel.EmbeddedFeel;
import io.skep.adapter.bpmn.feel.EmbeddedFeel.EvaluationException;
import io.skep.domain.engine.Feature;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.DecisionOutcome.Decided;
import io.skep.domain.expression.DecisionOutcome.Failed;
import io.skep.domain.expression.EvaluationContext;
import java.util.List;
import java.util.Set;
import org.camunda.dmn.Audit.AuditLogEntry;
import org.camunda.dmn.Audit.SingleEvaluationResult;
import org.camunda.dmn.DmnEngine.EvalContext;
import org.camunda.dmn.DmnEngine.Failure;
import org.camunda.dmn.evaluation.BusinessKnowledgeEvaluator;
import org.camunda.dmn.evaluation.ContextEvaluator;
import org.camunda.dmn.evaluation.DecisionEvaluator;
import org.camunda.dmn.evaluation.DecisionTableEvaluator;
import org.camunda.dmn.evaluation.FunctionDefinitionEvaluator;
import org.camunda.dmn.evaluation.InvocationEvaluator;
import org.camunda.dmn.evaluation.ListEvaluator;
import org.camunda.dmn.evaluation.RelationEvaluator;
import org.camunda.dmn.parser.ExpressionFailure;
import org.camunda.dmn.parser.FeelExpression;
import org.camunda.dmn.parser.ParsedContext;
import org.camunda.dmn.parser.ParsedDecision;
import org.camunda.dmn.parser.ParsedDecisionLogic;
import org.camunda.dmn.parser.ParsedDecisionTable;
import org.camunda.dmn.parser.ParsedDmn;
import org.camunda.dmn.parser.ParsedExpression;
import org.camunda.dmn.parser.ParsedFunctionDefinition;
import org.camunda.dmn.parser.ParsedInvocation;
import org.camunda.dmn.parser.ParsedList;
import org.camunda.dmn.parser.ParsedLiteralExpression;
import org.camunda.dmn.parser.ParsedRelation;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.jspecify.annotations.Nullable;
import scala.Tuple2;
import scala.collection.immutable.Map;
import scala.collection.immutable.Map$;
import scala.collection.mutable.ListBuffer;
import scala.util.Either;
import scala.util.Left;
import scala.util.Right;

/// One evaluation of a decision and all that it requires.
///
/// The parts of the DMN library, without its engine: that one evaluates FEEL with the machine's
/// clock and dice, and every replica must come to the same result.
final class DecisionEvaluation {
  private final EmbeddedFeel feel;

  /// `null` under earlier rules, where the library evaluates the tables.
  private final @Nullable Tables tables;

  private final DecisionEvaluator decisions;
  private final DecisionTableEvaluator earlierTables = new DecisionTableEvaluator(this::evaluate);
  private final BusinessKnowledgeEvaluator knowledge =
      new BusinessKnowledgeEvaluator(this::evaluate, EmbeddedFeel.values());
  private final InvocationEvaluator invocations =
      new InvocationEvaluator(this::evaluate, knowledge::eval);
  private final ContextEvaluator contexts = new ContextEvaluator(this::evaluate);
  private final ListEvaluator lists = new ListEvaluator(this::evaluate);
  private final RelationEvaluator relations = new RelationEvaluator(this::evaluate);
  private final FunctionDefinitionEvaluator functions =
      new FunctionDefinitionEvaluator(this::evaluate);

  private DecisionEvaluation(EmbeddedFeel feel, @Nullable Tables tables) {
    this.feel = feel;
    this.tables = tables;
    decisions = new DecisionEvaluator(this::evaluate, knowledge::createFunction);
  }

  /// @param parameters names of the parameters of all knowledge models
  static DecisionOutcome evaluate(
      ParsedDmn model,
      Tables tables,
      String decisionId,
      Set<String> parameters,
      EvaluationContext context) {
    var feel = new EmbeddedFeel(context);
    var evaluation =
        new DecisionEvaluation(feel, context.has(Feature.STANDARD_DECISIONS) ? tables : null);
    ParsedDecision decision = model.decisionsById().apply(decisionId);
    try {
      return feel.run(() -> evaluation.run(model, decision, parameters));
    } catch (RuntimeException e) {
      // Some values are too much, others make the library's own checks throw.
      return new Failed(decisionId, String.valueOf(e.getMessage()), List.of());
    }
  }

  private DecisionOutcome run(ParsedDmn model, ParsedDecision decision, Set<String> parameters) {
    var log = new ListBuffer<AuditLogEntry>();
    var result =
        decisions.eval(decision, new EvalContext(model, visible(parameters), decision, log));
    var evaluated = new AuditTrail(feel).read(log);
    if (result.isRight()) return new Decided(feel.json(result.toOption().get()), evaluated);
    String failed = evaluated.isEmpty() ? decision.id() : evaluated.getLast().id();
    return new Failed(failed, result.left().toOption().get().message(), evaluated);
  }

  /// The library looks up arguments of knowledge models by itself. All other variables are read
  /// when an expression asks for them.
  private Map<String, Object> visible(Set<String> parameters) {
    var variables = Map$.MODULE$.<String, Object>newBuilder();
    for (String name : parameters) {
      var value = feel.variable(name);
      if (value.isDefined()) variables.addOne(new Tuple2<>(name, value.get()));
    }
    return variables.result();
  }

  private Either<Failure, Val> evaluate(ParsedDecisionLogic logic, EvalContext context) {
    return switch (logic) {
      case ParsedDecisionTable table ->
          tables == null
              ? earlierTables.eval(table, context)
              : TableEvaluation.evaluate(tables.get(table), feel, context);
      case ParsedLiteralExpression literal -> evaluate(literal, context);
      case ParsedContext boxed -> contexts.eval(boxed, context);
      case ParsedInvocation invocation -> invocations.eval(invocation, context);
      case ParsedRelation relation -> relations.eval(relation, context);
      case ParsedList list -> lists.eval(list, context);
      case ParsedFunctionDefinition function -> functions.eval(function, context);
      default ->
          new Left<>(
              new Failure("Expected a known kind of logic, but got " + logic.getClass().getName()));
    };
  }

  private Either<Failure, Val> evaluate(ParsedLiteralExpression literal, EvalContext context) {
    var result = evaluate(literal.expression(), context);
    context.audit(literal, result, SingleEvaluationResult::new);
    return result;
  }

  private Either<Failure, Val> evaluate(ParsedExpression expression, EvalContext context) {
    return switch (expression) {
      case FeelExpression text -> evaluate(text, context);
      case ExpressionFailure failure -> new Left<>(new Failure(failure.failure()));
      // An empty cell: any input will do.
      default -> new Right<>(new ValBoolean(true));
    };
  }

  private Either<Failure, Val> evaluate(FeelExpression text, EvalContext context) {
    try {
      return new Right<>(feel.evaluate(text.expression(), context.variables()));
    } catch (EvaluationException e) {
      return new Left<>(new Failure(e.getMessage()));
    }
  }
}
