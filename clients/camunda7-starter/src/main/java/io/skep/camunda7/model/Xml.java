package io.skep.camunda7.model;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/// Reads XML by local names, without resolving anything external.
public final class Xml {
  private Xml() {}

  /// Returns the root element.
  ///
  /// @param name of the file, for the error message
  /// @throws IllegalStateException if the content is malformed
  public static Element parse(String name, byte[] content) {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      DocumentBuilder builder = factory.newDocumentBuilder();
      builder.setErrorHandler(new DefaultHandler());
      return builder.parse(new ByteArrayInputStream(content)).getDocumentElement();
    } catch (ParserConfigurationException | SAXException | IOException e) {
      throw new IllegalStateException(
          "Expected XML in %s, but it cannot be read: %s".formatted(name, e.getMessage()), e);
    }
  }

  /// Returns a document in UTF-8.
  public static byte[] write(Element root) {
    var bytes = new ByteArrayOutputStream();
    try {
      TransformerFactory.newDefaultInstance()
          .newTransformer()
          .transform(new DOMSource(root), new StreamResult(bytes));
    } catch (TransformerException e) {
      throw new IllegalStateException("Cannot write XML: " + e.getMessage(), e);
    }
    return bytes.toByteArray();
  }

  /// Returns the elements at a path of local names below `parent`. `*` matches any name.
  public static List<Element> children(Element parent, String... path) {
    List<Element> level = List.of(parent);
    for (String name : path) {
      var next = new ArrayList<Element>();
      for (Element each : level)
        for (Node child = each.getFirstChild(); child != null; child = child.getNextSibling())
          if (child instanceof Element element
              && (name.equals("*") || name.equals(element.getLocalName()))) next.add(element);
      level = next;
    }
    return level;
  }
}
