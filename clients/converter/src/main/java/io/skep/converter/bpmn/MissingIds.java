package io.skep.converter.bpmn;

import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.Set;

/// Gives an ID to each flow element that has none. The ID depends only on the file's content, so an
/// unchanged file gives the same result and gets no new version.
final class MissingIds {
  private static final Set<String> FLOW_ELEMENTS =
      Set.of("sequenceFlow", "dataObject", "dataObjectReference", "dataStoreReference");

  private MissingIds() {}

  /// Runs first, because the other steps find elements by their IDs.
  static void generate(Element process, Model model, Report report) {
    for (Element element : process.tree()) {
      boolean needsId =
          BpmnConversion.isNode(element)
              || (element.namespace().equals(Model.BPMN) && FLOW_ELEMENTS.contains(element.name()));
      if (!needsId || !element.id().isBlank()) continue;
      model.identify(element, idFor(element));
      report.note(
          element,
          "The %s had no ID, and now has the ID '%s'.".formatted(element.name(), element.id()),
          "Nothing.");
    }
  }

  /// A flow is named after its ends, so that it keeps its ID when other flows are added.
  private static String idFor(Element element) {
    return element.is("sequenceFlow")
        ? "flow_%s_%s".formatted(element.get("sourceRef").strip(), element.get("targetRef").strip())
        : element.name() + "_" + Model.parentOf(element).id();
  }
}
