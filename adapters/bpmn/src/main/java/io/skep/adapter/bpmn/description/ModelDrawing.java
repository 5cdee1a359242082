package io.skep.adapter.bpmn.description;

import java.io.StringWriter;
import java.util.Set;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import javax.xml.stream.XMLStreamWriter;
import org.jspecify.annotations.Nullable;

/// Reduces a BPMN file to what its diagram shows. Expressions, scripts, documentation and all
/// extensions are left out, because they can hold addresses and credentials.
public final class ModelDrawing {
  private static final String STANDARD_NAMESPACES = "http://www.omg.org/spec/";
  private static final Set<String> LEFT_OUT =
      Set.of("extensionElements", "documentation", "import", "itemDefinition", "assignment");

  /// The elements whose text is drawn, or is the id of another element.
  private static final Set<String> WITH_TEXT =
      Set.of(
          "text",
          "incoming",
          "outgoing",
          "flowNodeRef",
          "sourceRef",
          "targetRef",
          "eventDefinitionRef");

  /// Messages, signals, errors and escalations have names that no diagram shows.
  private static final Set<String> NAMELESS = Set.of("message", "signal", "error", "escalation");

  /// Besides the references to other elements.
  private static final Set<String> ATTRIBUTES =
      Set.of(
          ("id name value default bpmnElement x y width height isExpanded isHorizontal isMarkerVisible"
                  + " isExecutable isInterrupting cancelActivity triggeredByEvent isSequential"
                  + " isForCompensation isCollection parallelMultiple instantiate eventGatewayType"
                  + " associationDirection")
              .split(" "));

  /// The picture of an element's template. It is kept if it is embedded, and not an address.
  private static final String ICON = "modelerTemplateIcon";

  private ModelDrawing() {}

  /// See [io.skep.domain.expression.ProcessReader#drawing].
  public static String of(String xml) {
    try {
      return copy(XmlStreams.open(xml));
    } catch (XMLStreamException e) {
      throw new IllegalStateException("Expected a deployed model to be XML, but: " + e, e);
    }
  }

  private static String copy(XMLStreamReader in) throws XMLStreamException {
    var text = new StringWriter();
    XMLStreamWriter out = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
    boolean keepsText = false;
    while (in.hasNext()) {
      switch (in.next()) {
        case XMLStreamConstants.START_ELEMENT -> {
          if (isDrawn(in)) {
            keepsText = WITH_TEXT.contains(in.getLocalName());
            copyStart(in, out);
          } else {
            skip(in);
          }
        }
        case XMLStreamConstants.END_ELEMENT -> {
          keepsText = false;
          out.writeEndElement();
        }
        case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> {
          if (keepsText) out.writeCharacters(in.getText());
        }
        default -> {}
      }
    }
    out.close();
    return text.toString();
  }

  private static boolean isDrawn(XMLStreamReader in) {
    return orEmpty(in.getNamespaceURI()).startsWith(STANDARD_NAMESPACES)
        && !LEFT_OUT.contains(in.getLocalName());
  }

  private static void copyStart(XMLStreamReader in, XMLStreamWriter out) throws XMLStreamException {
    out.writeStartElement(orEmpty(in.getPrefix()), in.getLocalName(), in.getNamespaceURI());
    for (int i = 0; i < in.getNamespaceCount(); i++)
      out.writeNamespace(orEmpty(in.getNamespacePrefix(i)), orEmpty(in.getNamespaceURI(i)));
    for (int i = 0; i < in.getAttributeCount(); i++) {
      String name = in.getAttributeLocalName(i);
      boolean isKept =
          orEmpty(in.getAttributeNamespace(i)).isEmpty()
              && (ATTRIBUTES.contains(name) || name.endsWith("Ref"))
              && !(name.equals("name") && NAMELESS.contains(in.getLocalName()));
      String value = in.getAttributeValue(i);
      if (isKept) out.writeAttribute(name, value);
      else if (name.equals(ICON)
          && value.startsWith("data:image/")
          && in.getAttributeNamespace(i) != null)
        out.writeAttribute(in.getAttributePrefix(i), in.getAttributeNamespace(i), name, value);
    }
  }

  private static void skip(XMLStreamReader in) throws XMLStreamException {
    for (int depth = 1; depth > 0; ) {
      int event = in.next();
      if (event == XMLStreamConstants.START_ELEMENT) depth++;
      if (event == XMLStreamConstants.END_ELEMENT) depth--;
    }
  }

  private static String orEmpty(@Nullable String text) {
    return text == null ? "" : text;
  }
}
