package io.skep.adapter.bpmn.model.xml;

import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.SAXParser;
import javax.xml.stream.XMLInputFactory;
import org.xml.sax.SAXException;

/// The size limits for the parts of an XML file. A file that was deployed once has to be read again
/// at each start, on each replica and by each later JDK, so these limits take the place of the
/// JDK's own ones, which differ from one release to the next and can be set for a JVM.
public final class XmlLimits {
  /// Entities can only be those of XML itself, such as `&quot;`: there is no document type.
  private static final int NONE = 0;

  private static final int MAX_ATTRIBUTES = 10_000;

  /// Elements are gone through on the stack.
  private static final int MAX_DEPTH = 100;

  private static final int MAX_NAME = 1_000;

  private static final Map<String, Integer> LIMITS =
      Map.of(
          "jdk.xml.entityExpansionLimit", NONE,
          "jdk.xml.entityReplacementLimit", NONE,
          "jdk.xml.maxGeneralEntitySizeLimit", NONE,
          "jdk.xml.maxParameterEntitySizeLimit", NONE,
          "jdk.xml.totalEntitySizeLimit", NONE,
          "jdk.xml.elementAttributeLimit", MAX_ATTRIBUTES,
          "jdk.xml.maxElementDepth", MAX_DEPTH,
          "jdk.xml.maxXMLNameLimit", MAX_NAME);

  private XmlLimits() {}

  public static void set(DocumentBuilderFactory factory) {
    LIMITS.forEach((name, limit) -> factory.setAttribute(name, String.valueOf(limit)));
  }

  public static void set(XMLInputFactory factory) {
    LIMITS.forEach((name, limit) -> factory.setProperty(name, String.valueOf(limit)));
  }

  public static void set(SAXParser parser) throws SAXException {
    for (var limit : LIMITS.entrySet())
      parser.setProperty(limit.getKey(), String.valueOf(limit.getValue()));
  }
}
