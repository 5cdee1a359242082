package io.skep.adapter.bpmn.description;

import io.skep.adapter.bpmn.model.xml.XmlLimits;
import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.util.Objects;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/// Opens streaming parsers with the limits of a deployment, and reads their attributes.
final class XmlStreams {
  private XmlStreams() {}

  static XMLStreamReader open(byte[] file) throws XMLStreamException {
    return factory().createXMLStreamReader(new ByteArrayInputStream(file));
  }

  /// Skips what precedes the first tag: a text can still have its file's byte order mark.
  static XMLStreamReader open(String xml) throws XMLStreamException {
    return factory()
        .createXMLStreamReader(new StringReader(xml.substring(Math.max(0, xml.indexOf('<')))));
  }

  private static XMLInputFactory factory() {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    XmlLimits.set(factory);
    return factory;
  }

  /// The value of the attribute without a namespace, which is the one that the engine reads. Empty
  /// if there is none.
  static String attribute(XMLStreamReader xml, String name) {
    for (int i = 0; i < xml.getAttributeCount(); i++) {
      boolean isPlain = Objects.toString(xml.getAttributeNamespace(i), "").isEmpty();
      if (isPlain && xml.getAttributeLocalName(i).equals(name)) return xml.getAttributeValue(i);
    }
    return "";
  }

  /// The value of the first attribute with this local name. The history's rows are derived this
  /// way, and must be equal on replicas of different releases.
  static @Nullable String inAnyNamespace(XMLStreamReader xml, String name) {
    return xml.getAttributeValue(null, name);
  }
}
