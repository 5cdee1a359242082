package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.BpmnModelInstance;
import io.skep.adapter.bpmn.model.xml.BpmnXml;
import io.skep.adapter.bpmn.model.xml.LongTexts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/// Collects all violations of the BPMN schema in a file. On its own, the parser stops at the first
/// one, and locates a dangling reference at the end of the file.
final class SchemaFaults {
  private static final Pattern NO_SUCH_ID = Pattern.compile("cvc-id\\.1\\b.*'([^']+)'[^']*");
  private static final Pattern REFERENCE = Pattern.compile(".*Refs?|default");

  private final List<String> texts = new ArrayList<>();
  private final Set<String> missingIds = new HashSet<>();
  private BpmnModelInstance model;

  private SchemaFaults() {}

  /// Validates a file against the schema.
  ///
  /// @return `null` if it is not even XML
  static SchemaFaults of(byte[] content) {
    var faults = new SchemaFaults();
    faults.model =
        BpmnXml.parseDespite(
            content,
            new DefaultHandler() {
              @Override
              public void error(SAXParseException e) {
                faults.add(e);
              }
            });
    return faults.model == null ? null : faults;
  }

  private void add(SAXParseException fault) {
    var missing = NO_SUCH_ID.matcher(fault.getMessage());
    if (missing.matches()) missingIds.add(missing.group(1));
    else
      texts.add(
          "Error: Line=%d: %s"
              .formatted(fault.getLineNumber(), LongTexts.shorten(fault.getMessage())));
  }

  /// What could be read of the file.
  BpmnModelInstance model() {
    return model;
  }

  /// The faults but for references that lead nowhere, one a line; empty if there is none.
  String text() {
    return Problems.cut(String.join("\n", texts));
  }

  /// Names the elements with references that lead nowhere, unless they have been named.
  void addReferences(Problems problems) {
    if (!missingIds.isEmpty()) addReferences(BpmnXml.root(model), problems);
  }

  private void addReferences(Element element, Problems problems) {
    if (!BpmnXml.NAMESPACE.equals(element.getNamespaceURI())) return;
    if (!problems.has(element)) {
      var attributes = element.getAttributes();
      for (int i = 0; i < attributes.getLength(); i++) check(attributes.item(i), element, problems);
      check(element, element, problems);
    }
    for (Element child : BpmnXml.children(element)) addReferences(child, problems);
  }

  private void check(Node reference, Element of, Problems problems) {
    if (!REFERENCE.matcher(reference.getLocalName()).matches()) return;
    String id = reference.getTextContent().strip();
    if (!missingIds.contains(id)) return;
    problems.add(
        of,
        "Expected %s to name an element of this file, but none has the id '%s'"
            .formatted(reference.getLocalName(), id));
  }
}
