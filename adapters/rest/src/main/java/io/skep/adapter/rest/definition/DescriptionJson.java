package io.skep.adapter.rest.definition;

import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ModelDescription.Element;
import io.skep.domain.expression.ModelDescription.Trigger;
import io.skep.http.JsonWriter;

/// Writes the schema `ModelDescription`.
final class DescriptionJson {
  private DescriptionJson() {}

  static JsonWriter of(ModelDescription model) {
    var out = new JsonWriter().open().openArray("elements");
    for (Element element : model.elements().values()) {
      out.open()
          .text("elementId", element.id())
          .text("type", element.type())
          .textOrNull("name", element.label())
          .textOrNull("processDefinitionId", element.processId())
          .textOrNull("parentId", element.parentId())
          .close();
    }
    out.closeArray().openArray("triggers");
    for (Trigger trigger : model.triggers()) {
      out.open()
          .text("elementId", trigger.elementId())
          .text("processDefinitionId", trigger.processId())
          .text("attachedTo", trigger.attachedTo())
          .textOrNull("eventSubProcessId", trigger.subProcessId())
          .bool("isInterrupting", trigger.isInterrupting())
          .texts("signalNames", trigger.signalNames())
          .texts("conditions", trigger.conditions())
          .close();
    }
    return out.closeArray()
        .texts("jobTypes", model.staticNames().jobTypes())
        .texts("messageNames", model.staticNames().messages())
        .texts("signalNames", model.staticNames().signals())
        .close();
  }
}
