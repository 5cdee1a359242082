package io.skep.adapter.bpmn.description;

import static io.skep.adapter.bpmn.description.XmlStreams.inAnyNamespace;

import io.skep.domain.expression.ModelDescription.Forms;
import java.util.HashMap;
import java.util.HashSet;
import javax.xml.stream.XMLStreamReader;

/// Collects the [Forms] of a file for [DescriptionScan].
final class FormCollector {
  private final Forms forms =
      new Forms(new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashSet<>());

  private String processId = "";
  private int subProcesses;
  private boolean isInProcessStart;

  void start(OpenTag tag, XMLStreamReader xml) {
    switch (tag.type) {
      case "process" -> processId = tag.nearestId;
      case "subProcess", "adHocSubProcess", "transaction" -> subProcesses++;
      case "startEvent" -> isInProcessStart = subProcesses == 0;
      case "formDefinition" -> readDefinition(tag, xml);
      default -> {}
    }
  }

  private void readDefinition(OpenTag tag, XMLStreamReader xml) {
    String formKey = inAnyNamespace(xml, "formKey");
    // The parent is the element's `extensionElements`.
    if (formKey != null) forms.keys().putIfAbsent(tag.parent.parent.id, formKey);
    String formId = inAnyNamespace(xml, "formId");
    if (formId == null) return;
    forms.linkedIds().add(formId);
    if (isInProcessStart) forms.startFormIds().putIfAbsent(processId, formId);
  }

  void end(OpenTag tag, String text) {
    switch (tag.type) {
      case "subProcess", "adHocSubProcess", "transaction" -> subProcesses--;
      case "startEvent" -> isInProcessStart = false;
      case "userTaskForm" -> {
        if (!text.isBlank()) forms.embedded().putIfAbsent(tag.id, text.strip());
      }
      default -> {}
    }
  }

  Forms result() {
    return forms;
  }
}
