package io.skep.adapter.rest.v1;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.adapter.rest.v1.OperateObject.Property;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Hit;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/// Writes Operate's objects: keys are numbers, and what has no value is left out.
final class OperateJson {
  private static final ObjectMapper JSON = new ObjectMapper();

  private OperateJson() {}

  static Response results(OperateObject object, Search search, Hits hits) {
    var out = new JsonWriter().open().openArray("items");
    for (Hit hit : hits.hits()) properties(object, hit, out.open()).close();
    var sortValues = new ArrayList<@Nullable Object>();
    if (!hits.hits().isEmpty()) {
      Cursor last = Cursor.of(hits.hits().getLast(), search.orders());
      sortValues.addAll(last.values());
      sortValues.add(last.id());
    }
    out.closeArray().json("sortValues", JsonWriter.of(sortValues).bytes());
    return Response.json(out.number("total", hits.total()).close());
  }

  /// @param hit with all that is known of it
  static Response one(OperateObject object, Hit hit) {
    var values = new ArrayList<>(hit.values());
    if (object == OperateObject.VARIABLE) values.set(VariableFields.IS_TRUNCATED.index(), false);
    JsonWriter out = properties(object, new Hit(hit.id(), values), new JsonWriter().open());
    if (object == OperateObject.DECISION_INSTANCE) evaluation(hit, out);
    return Response.json(out.close());
  }

  private static JsonWriter properties(OperateObject object, Hit hit, JsonWriter out) {
    for (Property property : object.properties) {
      String name = property.name();
      switch (hit.value(property.field())) {
        case null -> {}
        case Boolean flag -> out.bool(name, flag);
        case Long time when property.field().type() == FieldType.DATE ->
            out.text(name, V1Dates.text(time));
        case Long key when property.isText() -> out.key(name, key);
        case Long number -> out.number(name, number);
        case Object text -> out.text(name, property.word((String) text));
      }
    }
    return out;
  }

  private static void evaluation(Hit hit, JsonWriter out) {
    out.openArray("evaluatedInputs");
    for (JsonNode input : list(DecisionInstanceFields.EVALUATED_INPUTS.of(hit)))
      value("input", input, out.open()).close();
    out.closeArray().openArray("evaluatedOutputs");
    for (JsonNode rule : list(DecisionInstanceFields.MATCHED_RULES.of(hit))) {
      for (JsonNode output : rule.path("evaluatedOutputs"))
        value("output", output, out.open())
            .text("ruleId", rule.path("ruleId").textValue())
            .number("ruleIndex", rule.path("ruleIndex").asLong())
            .close();
    }
    out.closeArray();
  }

  private static JsonWriter value(String kind, JsonNode value, JsonWriter out) {
    return out.text("id", value.path(kind + "Id").textValue())
        .text("name", value.path(kind + "Name").textValue())
        .text("value", value.path(kind + "Value").textValue());
  }

  private static JsonNode list(@Nullable String json) {
    try {
      return JSON.readTree(requireNonNullElse(json, "[]"));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("Expected the history to have JSON of an evaluation", e);
    }
  }
}
