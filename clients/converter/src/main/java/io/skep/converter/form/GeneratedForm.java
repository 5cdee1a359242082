package io.skep.converter.form;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.converter.juel.JuelParser;
import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.math.BigDecimal;

/// A form file that is made of `formField` or `formProperty` elements.
public final class GeneratedForm {
  private static final int SCHEMA_VERSION = 16;
  private static final String WHOLE = "-?\\d{1,18}";

  private final ObjectNode form = JsonNodeFactory.instance.objectNode();
  private final ArrayNode components;
  private final Report report;

  public GeneratedForm(String id, Report report) {
    this.report = report;
    form.put("id", id).put("type", "default").put("schemaVersion", SCHEMA_VERSION);
    new FormFile(form).stamp();
    components = form.putArray("components");
  }

  /// Adds a field, and gives the variable that it shows and sets.
  public String add(Element field) {
    String key = field.get("variable").isEmpty() ? field.id() : field.get("variable");
    String given = field.get("label") + field.get("name");
    String label = given.isEmpty() ? key : given;
    ObjectNode component = components.addObject().put("id", "Field_" + components.size());
    component.put("key", key).put("label", label);
    type(field, component, label);
    defaultValue(field, component);
    if (field.get("required").equals("true"))
      component.withObjectProperty("validate").put("required", true);
    if (field.get("writable").equals("false")) component.put("readonly", true);
    for (Element part : field.tree()) {
      if (part.is("constraint")) constrain(part, component);
      if (part.is("property"))
        component.withObjectProperty("properties").put(part.id(), part.get("value"));
    }
    if (!key.matches("[a-zA-Z_]\\w*")
        || JuelParser.hasExpression(label)
        || label.startsWith("=")
        || !field.get("expression").isEmpty()) {
      report.handwork(
          field,
          "The field %s has an expression, or an ID that is not a plain name. It is copied unchanged."
              .formatted(Report.quote(key)),
          "Change it in the form file.");
    }
    return key;
  }

  public byte[] toBytes() {
    return new FormFile(form).toBytes();
  }

  private void type(Element field, ObjectNode component, String label) {
    switch (field.get("type")) {
      case "", "string" -> component.put("type", "textfield");
      case "long" -> component.put("type", "number").put("decimalDigits", 0);
      case "boolean" -> component.put("type", "checkbox");
      case "date" -> {
        component
            .put("type", "datetime")
            .put("subtype", "date")
            .put("dateLabel", label)
            .remove("label");
        report.review(
            field,
            "The date field %s now returns a string such as 2027-01-31."
                .formatted(Report.quote(field.id())),
            "Where a timer or a comparison needs a time of day, add one.");
      }
      case "enum" -> {
        ArrayNode values = component.put("type", "select").putArray("values");
        for (Element value : field.children("value")) {
          String name = value.get("name").isEmpty() ? value.id() : value.get("name");
          values.addObject().put("label", name).put("value", value.id());
        }
      }
      default -> {
        component.put("type", "textfield");
        report.handwork(
            field,
            "The field's own type %s is now a text field."
                .formatted(Report.quote(field.get("type"))),
            "Choose a suitable field type in the form file.");
      }
    }
  }

  private void defaultValue(Element field, ObjectNode component) {
    String value = field.get("defaultValue") + field.get("default");
    String type = field.get("type");
    // A field shows the variable of its name anyway.
    if (value.isEmpty() || value.substring(1).equals("{" + field.id() + "}")) return;
    if (JuelParser.hasExpression(value)
        || type.equals("date")
        || (type.equals("long") && !value.matches(WHOLE))) {
      report.handwork(
          field,
          "The default value %s is removed: forms support only static default values."
              .formatted(Report.quote(value)),
          "Set the variable '%s' before the task.".formatted(field.id()));
    } else if (type.equals("long")) {
      component.put("defaultValue", Long.parseLong(value));
    } else if (type.equals("boolean")) {
      component.put("defaultValue", Boolean.parseBoolean(value));
    } else {
      component.put("defaultValue", value);
    }
  }

  private void constrain(Element constraint, ObjectNode component) {
    String name = constraint.get("name");
    String config = constraint.get("config").strip();
    if (name.equals("readonly")) {
      component.put("readonly", true);
    } else if (name.equals("required")) {
      // A required checkbox has to be ticked here, while false was a value there.
      if (!component.path("type").asText().equals("checkbox"))
        component.withObjectProperty("validate").put("required", true);
    } else if (name.matches("(min|max)(length)?") && config.matches(WHOLE)) {
      component
          .withObjectProperty("validate")
          .put(name.replace("length", "Length"), new BigDecimal(config));
    } else {
      report.handwork(
          constraint,
          "The constraint %s is removed.".formatted(Report.quote(name + " " + config)),
          "Give the field a pattern, or check the value in a 'completing' task listener.");
    }
  }
}
