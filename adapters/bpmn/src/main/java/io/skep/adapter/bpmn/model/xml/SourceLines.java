package io.skep.adapter.bpmn.model.xml;

import io.skep.domain.expression.SourcePosition;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.camunda.bpm.model.xml.instance.DomElement;
import org.xml.sax.Attributes;
import org.xml.sax.Locator;
import org.xml.sax.SAXException;
import org.xml.sax.ext.DefaultHandler2;

/// Finds the line numbers of a file's elements. A document does not know them, so the file is read
/// once more.
public final class SourceLines {
  /// @param children by their local names
  private record Tag(int line, Map<String, List<Tag>> children) {}

  private final Tag document = new Tag(0, new HashMap<>());

  private final Map<String, SourcePosition> positions = new HashMap<>();

  private SourceLines() {}

  public static SourceLines of(byte[] content) {
    var lines = new SourceLines();
    try {
      var factory = SAXParserFactory.newInstance();
      factory.setNamespaceAware(true);
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      var parser = factory.newSAXParser();
      XmlLimits.set(parser);
      var handler = new Collector(lines.document, lines.positions);
      parser.setProperty("http://xml.org/sax/properties/lexical-handler", handler);
      parser.parse(new ByteArrayInputStream(content), handler);
    } catch (SAXException | IOException | ParserConfigurationException e) {
      // The model's problems are reported anyway, with the line numbers that are known.
    }
    return lines;
  }

  /// See [io.skep.domain.expression.ProcessReader#positions].
  public Map<String, SourcePosition> positions() {
    return positions;
  }

  /// The line in which an element begins.
  public int lineOf(DomElement element) {
    return find(element).line();
  }

  /// What the library has added stands where its parent does.
  private Tag find(DomElement element) {
    DomElement parent = element.getParentElement();
    Tag around = parent == null ? document : find(parent);
    int place = 0;
    if (parent != null) {
      for (DomElement sibling : parent.getChildElements()) {
        if (sibling.equals(element)) break;
        if (sibling.getLocalName().equals(element.getLocalName())) place++;
      }
    }
    List<Tag> alike = around.children().getOrDefault(element.getLocalName(), List.of());
    return place < alike.size() ? alike.get(place) : around;
  }

  private static final class Collector extends DefaultHandler2 {
    private final Deque<Tag> open = new ArrayDeque<>();
    private final Map<String, SourcePosition> positions;
    private Locator locator;

    /// The parser reports only where a tag ends. A tag begins where the preceding content ended.
    private int lastLine;

    Collector(Tag document, Map<String, SourcePosition> positions) {
      this.positions = positions;
      open.push(document);
    }

    @Override
    public void setDocumentLocator(Locator locator) {
      this.locator = locator;
    }

    @Override
    public void startElement(String namespace, String name, String written, Attributes attributes) {
      int line = open.size() == 1 ? locator.getLineNumber() : lastLine;
      var tag = new Tag(line, new HashMap<>());
      open.element().children().computeIfAbsent(name, _ -> new ArrayList<>()).add(tag);
      open.push(tag);
      String id = attributes.getValue("", "id");
      String label = Objects.requireNonNullElse(attributes.getValue("", "name"), "");
      if (id != null) positions.putIfAbsent(id, new SourcePosition(line, label));
      lastLine = locator.getLineNumber();
    }

    @Override
    public void endElement(String namespace, String name, String written) {
      open.pop();
      lastLine = locator.getLineNumber();
    }

    @Override
    public void characters(char[] text, int start, int length) {
      lastLine = locator.getLineNumber();
    }

    @Override
    public void comment(char[] text, int start, int length) {
      lastLine = locator.getLineNumber();
    }
  }
}
