package io.skep.adapter.bpmn.decision;

import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.bpmn.model.Problems;
import io.skep.adapter.bpmn.model.RulesReader;
import io.skep.domain.engine.ModelRules;
import java.util.ArrayList;
import java.util.List;
import org.camunda.bpm.model.dmn.DmnModelInstance;
import org.camunda.bpm.model.dmn.instance.Decision;
import org.camunda.bpm.model.dmn.instance.Definitions;
import org.camunda.bpm.model.dmn.instance.ExtensionElements;
import org.camunda.bpm.model.xml.instance.DomElement;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;

/// The [ModelRules] that a DMN file selects with a `zeebe:property` of its definitions or of a
/// decision. They apply to the whole file.
///
/// @param rules `null` if it selects none
/// @param problems what is wrong with the property; empty if nothing is
record SelectedRules(@Nullable ModelRules rules, String problems) {
  private static final String ZEEBE = "http://camunda.org/schema/zeebe/1.0";

  static SelectedRules read(DmnModelInstance model, byte[] content) {
    var problems = new Problems();
    ModelRules selected = null;
    for (ExtensionElements extensions : model.getModelElementsByType(ExtensionElements.class)) {
      for (String value : valuesIn(extensions.getDomElement())) {
        ModelElementInstance owner = extensions.getParentElement();
        if (owner instanceof Definitions || owner instanceof Decision)
          selected = RulesReader.select(selected, value, owner, problems);
        else
          problems.add(
              owner,
              "The property '%s' applies to a whole file. Move it to the definitions or to a decision"
                  .formatted(ModelRules.PROPERTY));
      }
    }
    return new SelectedRules(selected, problems.text(content));
  }

  private static List<String> valuesIn(DomElement parent) {
    var values = new ArrayList<String>();
    for (DomElement child : parent.getChildElements()) {
      if (!ZEEBE.equals(child.getNamespaceURI())) continue;
      if (child.getLocalName().equals("properties")) values.addAll(valuesIn(child));
      else if (child.getLocalName().equals("property")
          && attribute(child, "name").strip().equals(ModelRules.PROPERTY))
        values.add(attribute(child, "value"));
    }
    return values;
  }

  private static String attribute(DomElement element, String name) {
    return requireNonNullElse(element.getAttribute(name), "");
  }
}
