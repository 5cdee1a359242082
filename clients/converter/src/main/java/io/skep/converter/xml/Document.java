package io.skep.converter.xml;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;

/// An XML file. What is not changed is written as it was read, but for the space within tags, the
/// spelling of character references, and the encoding, which is UTF-8.
public final class Document {
  private static final String INDENT = "  ";

  private final List<Node> nodes;
  private final Element root;
  private final boolean hasCarriageReturns;

  Document(List<Node> nodes, Element root, boolean hasCarriageReturns) {
    this.nodes = nodes;
    this.root = root;
    this.hasCarriageReturns = hasCarriageReturns;
  }

  /// Parses the text and reads nothing else: a document type, and so any entity, is rejected.
  ///
  /// @throws UnreadableException if it is malformed, or nested more than 256 levels deep
  public static Document parse(String text) throws UnreadableException {
    return TreeBuilder.parse(text);
  }

  public Element root() {
    return root;
  }

  public byte[] toBytes() {
    var out = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    for (Node node : nodes) {
      write(node, "\n", out);
      out.append('\n');
    }
    String text = out.toString();
    return (hasCarriageReturns ? text.replace("\n", "\r\n") : text).getBytes(UTF_8);
  }

  /// @param margin a line break and the indentation of the node
  private static void write(Node node, String margin, StringBuilder out) {
    switch (node) {
      case Node.Markup markup -> out.append(markup.source);
      case Node.Text text when text.isCdata -> out.append("<![CDATA[" + text.value + "]]>");
      case Node.Text text -> escape(text.value, false, out);
      case Element element -> writeElement(element, margin, out);
    }
  }

  private static void writeElement(Element element, String margin, StringBuilder out) {
    out.append('<').append(element.qualifiedName());
    for (var attribute : element.attributes) {
      out.append(' ').append(attribute.qualifiedName()).append("=\"");
      escape(attribute.value(), true, out);
      out.append('"');
    }
    if (element.nodes.isEmpty()) {
      out.append(" />");
      return;
    }
    out.append('>');
    String inner = margin + INDENT;
    for (Node node : element.nodes) {
      String space = node.space == null ? inner : node.space;
      if (space.contains("\n")) inner = space.substring(space.lastIndexOf('\n'));
      out.append(space);
      write(node, inner, out);
    }
    out.append(element.closingSpace == null ? margin : element.closingSpace);
    out.append("</").append(element.qualifiedName()).append('>');
  }

  private static void escape(String text, boolean isAttribute, StringBuilder out) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '&' -> out.append("&amp;");
        case '<' -> out.append("&lt;");
        case '>' -> out.append("&gt;");
        case '\r' -> out.append("&#13;");
        case '"' -> out.append(isAttribute ? "&quot;" : "\"");
        case '\n', '\t' -> out.append(isAttribute ? "&#" + (int) c + ";" : String.valueOf(c));
        default -> out.append(c);
      }
    }
  }
}
