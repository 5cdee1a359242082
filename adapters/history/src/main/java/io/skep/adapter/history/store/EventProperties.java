package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.EventPropertyFields;
import io.skep.domain.view.MessageSubscriptionFields;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads from a model which of its events are tools or inbound connectors, for
/// [io.skep.domain.view.ProcessDefinitionFields#EVENT_PROPERTIES].
public final class EventProperties {
  private static final String TOOL = "io.camunda.tool:";
  private static final String TOOL_NAME = TOOL + "name";
  private static final String INBOUND_TYPE = "inbound.type";
  private static final EventPropertyFields FIELDS = MessageSubscriptionFields.PROPERTIES;

  private EventProperties() {}

  /// Returns the field's JSON for a model, or `null` if no element has such properties.
  ///
  /// @param model not called if the XML text cannot contain such properties
  public static @Nullable String of(String xml, Supplier<ModelDescription> model) {
    if (!xml.contains(TOOL) && !xml.contains(INBOUND_TYPE)) return null;
    return of(model.get(), _ -> true);
  }

  /// Like [#of], without the elements of the file's other processes.
  public static @Nullable String ofProcess(String processId, ModelDescription model) {
    return of(model, owner -> owner.isEmpty() || owner.equals(processId));
  }

  private static @Nullable String of(ModelDescription model, Predicate<String> isOwnProcess) {
    var byElement = new TreeMap<String, Map<String, String>>();
    for (var element : model.properties().entrySet()) {
      if (!isOwnProcess.test(model.element(element.getKey()).processId())) continue;
      var shown = new TreeMap<>(element.getValue());
      shown.keySet().removeIf(name -> !name.startsWith(TOOL) && !name.equals(INBOUND_TYPE));
      if (!shown.isEmpty()) byElement.put(element.getKey(), shown);
    }
    if (byElement.isEmpty()) return null;
    var all = new JsonObject.Builder();
    byElement.forEach((id, properties) -> all.append(id, fields(properties).text()));
    return all.build().toString();
  }

  private static JsonObject fields(Map<String, String> properties) {
    var fields = new JsonObject.Builder();
    var tool = new JsonObject.Builder();
    properties.forEach(
        (name, value) -> {
          if (name.equals(INBOUND_TYPE))
            fields.append(FIELDS.inboundConnectorType().name(), Json.quote(value));
          else tool.append(name, Json.quote(value));
          if (name.equals(TOOL_NAME)) fields.append(FIELDS.toolName().name(), Json.quote(value));
        });
    return fields.append(FIELDS.toolProperties().name(), tool.build().text()).build();
  }

  /// Fills in the field for the definitions that an earlier version has written.
  public static void fillIn(Connection connection, ProcessReader reader) throws SQLException {
    var found = new TreeMap<Long, @Nullable String>();
    Statements.query(
        connection,
        "SELECT id, xml FROM process_definition WHERE hasEventProperties IS NULL AND xml IS NOT NULL",
        row -> {
          String xml = row.getString(2);
          found.put(row.getLong(1), of(xml, () -> reader.describe(xml)));
        });
    try (PreparedStatement update =
        connection.prepareStatement(
            "UPDATE process_definition SET hasEventProperties = ?, eventProperties = ? WHERE id = ?")) {
      for (var each : found.entrySet()) {
        update.setInt(1, each.getValue() == null ? 0 : 1);
        update.setString(2, each.getValue());
        update.setLong(3, each.getKey());
        update.executeUpdate();
      }
    }
  }
}
