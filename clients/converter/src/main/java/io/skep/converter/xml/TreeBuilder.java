package io.skep.converter.xml;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.Locator;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.ext.DefaultHandler2;

/// Builds a [Document] from the events of the JDK's parser. The JDK's own tree has no lines, and
/// sorts attributes.
final class TreeBuilder extends DefaultHandler2 {
  private static final int DEEPEST = 256;

  private final List<Node> top = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();
  private final int skippedLines;
  private @Nullable Locator locator;
  private @Nullable Element open;
  private @Nullable Element root;

  /// The line where the last parser event ended. The parser reports only where a tag ends.
  private int line;

  private TreeBuilder(int skippedLines) {
    this.skippedLines = skippedLines;
  }

  static Document parse(String source) throws UnreadableException {
    String stripped = source.stripLeading();
    String skipped = source.substring(0, source.length() - stripped.length());
    var builder = new TreeBuilder((int) skipped.chars().filter(c -> c == '\n').count());
    try {
      SAXParser parser = parser();
      parser.setProperty("http://xml.org/sax/properties/lexical-handler", builder);
      parser.parse(new InputSource(new StringReader(stripped)), builder);
    } catch (SAXException | IOException e) {
      int at = e instanceof SAXParseException placed ? placed.getLineNumber() : 0;
      throw new UnreadableException(
          at + builder.skippedLines,
          "Expected well-formed XML without a DOCTYPE, but the parser says: " + e.getMessage());
    }
    return new Document(builder.top, Objects.requireNonNull(builder.root), source.contains("\r\n"));
  }

  private static SAXParser parser() {
    try {
      var factory = SAXParserFactory.newDefaultNSInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      factory.setFeature("http://xml.org/sax/features/namespace-prefixes", true);
      factory.setFeature("http://xml.org/sax/features/xmlns-uris", true);
      SAXParser parser = factory.newSAXParser();
      parser.setProperty("jdk.xml.maxElementDepth", DEEPEST);
      // Each &quot; counts towards these, and large decision tables have many.
      parser.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
      parser.setProperty("jdk.xml.totalEntitySizeLimit", 0);
      return parser;
    } catch (ParserConfigurationException | SAXException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void setDocumentLocator(Locator given) {
    locator = given;
  }

  @Override
  public void startElement(String namespace, String name, String qualified, Attributes attributes) {
    if (open == null) passed();
    var element = new Element(open, namespace, prefixOf(qualified), name, line);
    for (int i = 0; i < attributes.getLength(); i++) {
      String written = attributes.getQName(i);
      element.attributes.add(
          new Element.Attribute(
              attributes.getURI(i),
              prefixOf(written),
              written.substring(written.indexOf(':') + 1),
              attributes.getValue(i)));
    }
    add(element);
    if (open == null) root = element;
    open = element;
  }

  @Override
  public void endElement(String namespace, String name, String qualified) {
    Element element = Objects.requireNonNull(open);
    if (element.nodes.isEmpty()) flushText();
    element.closingSpace = takeSpace();
    open = element.parent();
    passed();
  }

  @Override
  public void characters(char[] characters, int start, int length) {
    text.append(characters, start, length);
    passed();
  }

  @Override
  public void startCDATA() {
    flushText();
  }

  @Override
  public void endCDATA() {
    Objects.requireNonNull(open).nodes.add(new Node.Text(text.toString(), true));
    text.setLength(0);
    passed();
  }

  @Override
  public void comment(char[] characters, int start, int length) {
    add(new Node.Markup("<!--" + new String(characters, start, length) + "-->"));
  }

  @Override
  public void processingInstruction(String target, String data) {
    add(new Node.Markup("<?" + target + " " + data + "?>"));
  }

  private void add(Node node) {
    node.space = takeSpace();
    (open == null ? top : open.nodes).add(node);
    passed();
  }

  /// The text since the last node if it is only layout. Other text becomes a node.
  private String takeSpace() {
    if (!text.chars().allMatch(c -> c == ' ' || c == '\n' || c == '\t')) flushText();
    String space = text.toString();
    text.setLength(0);
    return space;
  }

  private void flushText() {
    if (open != null && !text.isEmpty()) open.nodes.add(new Node.Text(text.toString(), false));
    text.setLength(0);
  }

  private void passed() {
    if (locator != null) line = locator.getLineNumber() + skippedLines;
  }

  private static String prefixOf(String qualified) {
    return qualified.substring(0, Math.max(qualified.indexOf(':'), 0));
  }
}
