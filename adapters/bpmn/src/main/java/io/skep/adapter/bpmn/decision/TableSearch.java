package io.skep.adapter.bpmn.decision;

import java.util.stream.Stream;
import org.camunda.bpm.model.dmn.instance.BusinessKnowledgeModel;
import org.camunda.bpm.model.dmn.instance.Context;
import org.camunda.bpm.model.dmn.instance.Decision;
import org.camunda.bpm.model.dmn.instance.DecisionTable;
import org.camunda.bpm.model.dmn.instance.DrgElement;
import org.camunda.bpm.model.dmn.instance.Expression;
import org.camunda.bpm.model.dmn.instance.Relation;
import org.camunda.dmn.parser.ParsedContext;
import org.camunda.dmn.parser.ParsedDecisionLogic;
import org.camunda.dmn.parser.ParsedDecisionTable;
import org.camunda.dmn.parser.ParsedList;
import org.camunda.dmn.parser.ParsedRelation;
import org.jspecify.annotations.Nullable;

/// Finds the tables of a decision or knowledge model, also within other boxed expressions. The XML
/// and the library's model of it give the same tables in the same order.
final class TableSearch {
  private TableSearch() {}

  static Stream<DecisionTable> in(DrgElement element) {
    return switch (element) {
      case Decision decision -> inXml(decision.getExpression());
      case BusinessKnowledgeModel model when model.getEncapsulatedLogic() != null ->
          inXml(model.getEncapsulatedLogic().getExpression());
      default -> Stream.empty();
    };
  }

  private static Stream<DecisionTable> inXml(@Nullable Expression expression) {
    return switch (expression) {
      case DecisionTable table -> Stream.of(table);
      case Context context ->
          context.getContextEntries().stream().flatMap(entry -> inXml(entry.getExpression()));
      case org.camunda.bpm.model.dmn.instance.List list ->
          list.getExpressions().stream().flatMap(TableSearch::inXml);
      case Relation relation -> relation.getRows().stream().flatMap(TableSearch::inXml);
      case null, default -> Stream.empty();
    };
  }

  static Stream<ParsedDecisionTable> in(ParsedDecisionLogic logic) {
    return switch (logic) {
      case ParsedDecisionTable table -> Stream.of(table);
      case ParsedContext context ->
          Stream.concat(
              Syntax.toJava(context.entries()).stream().flatMap(entry -> in(entry._2())),
              context.aggregationEntry().isDefined()
                  ? in(context.aggregationEntry().get())
                  : Stream.empty());
      case ParsedList list -> Syntax.toJava(list.entries()).stream().flatMap(item -> in(item));
      case ParsedRelation relation ->
          Syntax.toJava(relation.rows()).stream()
              .flatMap(row -> Syntax.toJava(row.columns()).stream())
              .flatMap(cell -> in(cell._2()));
      default -> Stream.empty();
    };
  }
}
