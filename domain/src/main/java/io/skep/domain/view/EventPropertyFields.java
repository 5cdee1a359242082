package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import java.util.List;

/// The fields of a subscription that come from the `zeebe:property` entries of its event.
///
/// @param toolName the property `io.camunda.tool:name`
/// @param inboundConnectorType the property `inbound.type`
/// @param toolProperties all whose names begin with `io.camunda.tool:`, as an object
public record EventPropertyFields(
    TypedField<String> toolName,
    TypedField<String> inboundConnectorType,
    TypedField<String> toolProperties) {

  static EventPropertyFields addTo(FieldList fields) {
    return new EventPropertyFields(
        fields.text("toolName", FILTER, SORT, SHOW),
        fields.text("inboundConnectorType", FILTER, SORT, SHOW),
        fields.json("toolProperties", SHOW));
  }

  public List<Field> all() {
    return List.of(toolName, inboundConnectorType, toolProperties);
  }
}
