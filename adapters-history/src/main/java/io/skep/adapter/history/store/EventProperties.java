package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.EventPropertyFields;
import io.skep.domain.view.MessageSubscriptionFields;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/// Reads from a model which of its events are tools or inbound connectors, for
/// [io.skep.domain.view.ProcessDefinitionFields#EVENT_PROPERTIES].
public final class EventProperties {
  private static final String TOOL = "io.camunda.tool:";
  private static final String TOOL_NAME = TOOL + "name";
  private static final String INBOUND_TYPE = "inbound.type";
  private static final EventPropertyFields FIELDS = MessageSubscriptionFields.PROPERTIES;

  private EventProperties() {}

  /// The value for a model, `null` if no element has such properties.
  public static @Nullable String of(String xml) {
    if (!xml.contains(TOOL) && !xml.contains(INBOUND_TYPE)) return null;
    Map<String, Map<String, String>> byElement = read(xml);
    if (byElement.isEmpty()) return null;
    var all = new JsonObject.Builder();
    byElement.forEach((id, properties) -> all.append(id, fields(properties).text()));
    return all.build().toString();
  }

  private static Map<String, Map<String, String>> read(String xml) {
    var byElement = new TreeMap<String, Map<String, String>>();
    // For each open element, the id of the nearest one that has an id.
    var owners = new ArrayDeque<>(List.of(""));
    try {
      XMLStreamReader reader =
          BpmnFile.factory()
              .createXMLStreamReader(new StringReader(xml.substring(xml.indexOf('<'))));
      while (reader.hasNext()) {
        int event = reader.next();
        if (event == XMLStreamConstants.END_ELEMENT) owners.pop();
        if (event != XMLStreamConstants.START_ELEMENT) continue;
        String name = reader.getAttributeValue(null, "name");
        String value = reader.getAttributeValue(null, "value");
        if (reader.getLocalName().equals("property")
            && name != null
            && value != null
            && (name.startsWith(TOOL) || name.equals(INBOUND_TYPE)))
          byElement.computeIfAbsent(owners.element(), _ -> new TreeMap<>()).put(name, value);
        owners.push(
            Objects.requireNonNullElse(reader.getAttributeValue(null, "id"), owners.element()));
      }
    } catch (XMLStreamException _) {
      // The engine has read the file, so no more is lost than properties that are not shown.
    }
    return byElement;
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

  /// Gives the value to the definitions that a former version has written.
  static void fillIn(Connection connection) throws SQLException {
    var found = new TreeMap<Long, @Nullable String>();
    Statements.query(
        connection,
        "SELECT id, xml FROM process_definition WHERE hasEventProperties IS NULL AND xml IS NOT NULL",
        row -> found.put(row.getLong(1), of(row.getString(2))));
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
