package io.skep.camunda7.decision;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.EvaluatedInput;
import io.skep.api.model.MatchedRule;
import io.skep.camunda7.deployment.OriginalFile;
import io.skep.camunda7.deployment.SourceElement;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.repository.Definitions;
import io.skep.camunda7.services.Cluster;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Gives the values of an evaluation the form and the Java types that the original decision
/// declares. The converted decision has neither: all its numbers have one type.
public final class DecisionLogic {
  /// An input or output of an evaluation.
  ///
  /// @param column the input, output or variable in the original file
  /// @param ruleOrder of an output: the place of its rule among those that matched, from 1
  public record Cell(
      SourceElement column, @Nullable Object value, @Nullable String ruleId, int ruleOrder) {
    public boolean isInTable() {
      return !column.kind().equals("variable");
    }
  }

  private final Cluster cluster;
  private final SourceElement decision;
  private final @Nullable SourceElement table;

  private DecisionLogic(Cluster cluster, SourceElement decision) {
    this.cluster = cluster;
    this.decision = decision;
    table = decision.find("decisionTable").stream().findFirst().orElse(null);
  }

  /// Returns the logic of the decision version with this key.
  public static DecisionLogic of(Definitions definitions, String key) {
    OriginalFile file = definitions.decisionFile("Reading the result of a decision", key);
    return new DecisionLogic(
        definitions.cluster, file.require(definitions.decision(key).decisionDefinitionId()));
  }

  public @Nullable String name() {
    return decision.attribute("name");
  }

  boolean isTable() {
    return table != null;
  }

  public boolean isAggregated() {
    return table != null && !table.text("aggregation").isEmpty();
  }

  public List<Cell> inputs(List<EvaluatedInput> evaluated) {
    List<SourceElement> columns = decision.find("decisionTable", "input");
    var cells = new ArrayList<Cell>();
    for (int i = 0; i < Math.min(columns.size(), evaluated.size()); i++) {
      String type =
          columns.get(i).find("inputExpression").stream()
              .map(each -> each.text("typeRef"))
              .collect(Collectors.joining());
      cells.add(new Cell(columns.get(i), value(evaluated.get(i).inputValue(), type), null, 0));
    }
    return cells;
  }

  /// Returns the outputs of each rule that counts, before any aggregation.
  ///
  /// @param result of the decision, as JSON
  public List<List<Cell>> outputs(List<MatchedRule> matched, String result) {
    if (table == null)
      return decision.find("variable").stream()
          .map(each -> List.of(new Cell(each, value(result, each.text("typeRef")), null, 0)))
          .toList();
    List<SourceElement> columns = table.find("output");
    boolean hasMany = Set.of("COLLECT", "RULE ORDER").contains(table.text("hitPolicy"));
    var rows = new ArrayList<List<Cell>>();
    for (MatchedRule each : hasMany || matched.isEmpty() ? matched : matched.subList(0, 1)) {
      SourceElement rule = table.find("rule").get(each.ruleIndex() - 1);
      List<SourceElement> entries = rule.find("outputEntry");
      var row = new ArrayList<Cell>();
      for (int i = 0; i < columns.size(); i++) {
        // Camunda 7 leaves out an output whose entry is empty.
        if (entries.get(i).find("text").stream().allMatch(text -> text.text().isEmpty())) continue;
        Object value =
            value(each.evaluatedOutputs().get(i).outputValue(), columns.get(i).text("typeRef"));
        row.add(new Cell(columns.get(i), value, rule.attribute("id"), rows.size() + 1));
      }
      rows.add(row);
    }
    return List.copyOf(rows);
  }

  /// Returns the rows of the decision's result.
  List<List<Cell>> result(List<MatchedRule> matched, String result) {
    if (table == null || !isAggregated()) return outputs(matched, result);
    SourceElement column = table.find("output").get(0);
    boolean counts = table.text("aggregation").equals("COUNT");
    Object value = value(result, counts ? "integer" : column.text("typeRef"));
    if (!counts && (value == null || matched.isEmpty())) return List.of();
    return List.of(List.of(new Cell(column, value == null ? 0 : value, null, 0)));
  }

  private @Nullable Object value(String text, String type) {
    JsonNode json = Values.json(text);
    if (json.isNull() || json.isMissingNode()) return null;
    try {
      return switch (type.toLowerCase(Locale.ROOT)) {
        case "integer" -> Integer.valueOf(number(json).intValueExact());
        case "long" -> Long.valueOf(number(json).longValueExact());
        case "double" -> Double.valueOf(number(json).doubleValue());
        case "string" -> json.isValueNode() ? json.asText() : json.toString();
        case "date" ->
            Date.from(
                json.asText().matches(".*(Z|[-+]\\d\\d:\\d\\d)")
                    ? OffsetDateTime.parse(json.asText()).toInstant()
                    : LocalDateTime.parse(json.asText())
                        .atZone(ZoneId.systemDefault())
                        .toInstant());
        default -> untyped(json);
      };
    } catch (ArithmeticException | NumberFormatException | DateTimeException e) {
      throw cluster.failure(
          "Expected a value of the type '%s' in the decision '%s', but got %s",
          type, decision.id(), text);
    }
  }

  private static BigDecimal number(JsonNode json) {
    return new BigDecimal(json.asText());
  }

  /// Camunda 7's FEEL engine gives a `Long` for a whole number, and otherwise a `Double`.
  private static @Nullable Object untyped(JsonNode json) {
    if (json.isIntegralNumber() && json.canConvertToLong()) return json.longValue();
    if (json.isNumber()) return json.doubleValue();
    if (json.isBoolean()) return json.booleanValue();
    if (json.isArray()) {
      var items = new ArrayList<@Nullable Object>();
      for (JsonNode each : json) items.add(untyped(each));
      return items;
    }
    if (!json.isObject()) return json.textValue();
    var members = new LinkedHashMap<String, @Nullable Object>();
    for (var each : json.properties()) members.put(each.getKey(), untyped(each.getValue()));
    return members;
  }
}
