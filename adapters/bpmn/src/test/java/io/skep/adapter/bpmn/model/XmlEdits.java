package io.skep.adapter.bpmn.model;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.Attr;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/// Reads bytes as edits of elements and attributes. The result is well-formed XML, which changes of
/// single bytes seldom are.
final class XmlEdits {
  private static final int EDIT_BYTES = 4;
  private static final int MAX_EDITS = 12;

  private final List<byte[]> files;

  XmlEdits(List<byte[]> files) {
    this.files = files;
  }

  /// @param edits the number of a file, then for each edit its kind, an element, and the file and
  ///   element to take something from
  byte[] apply(ByteBuffer edits) throws Exception {
    Document file = parse(pick(files, edits));
    for (int i = 0; i < MAX_EDITS && edits.remaining() >= EDIT_BYTES; i++) {
      int kind = Byte.toUnsignedInt(edits.get());
      List<Element> elements = elementsOf(file);
      if (elements.isEmpty()) break;
      Element at = pick(elements, edits);
      int source = Byte.toUnsignedInt(edits.get());
      Element other =
          pick(
              source < 128 ? elements : elementsOf(parse(files.get(source % files.size()))), edits);
      edit(kind, at, (Element) file.importNode(other, true), source);
    }
    var out = new ByteArrayOutputStream();
    TransformerFactory.newDefaultInstance()
        .newTransformer()
        .transform(new DOMSource(file), new StreamResult(out));
    return out.toByteArray();
  }

  private static void edit(int kind, Element at, Element other, int choice) {
    Attr own = attribute(at, kind / 10);
    Attr others = attribute(other, choice);
    switch (kind % 10) {
      case 0 -> at.getParentNode().removeChild(at);
      case 1 -> at.appendChild(other);
      case 2 -> at.getParentNode().insertBefore(other, at);
      case 3 -> at.getParentNode().replaceChild(other, at);
      case 4 -> at.getOwnerDocument().renameNode(at, other.getNamespaceURI(), other.getTagName());
      case 5 -> at.getOwnerDocument().renameNode(at, null, at.getLocalName());
      case 6 -> at.setTextContent(others == null ? "" : others.getValue());
      case 7 -> {
        if (own != null) at.removeAttributeNode(own);
      }
      case 8 -> {
        if (own != null) own.setValue(others == null ? "" : others.getValue());
      }
      default -> {
        if (others != null) at.setAttribute(others.getName(), others.getValue());
      }
    }
  }

  private static Attr attribute(Element element, int choice) {
    var all = element.getAttributes();
    return all.getLength() == 0 ? null : (Attr) all.item(choice % all.getLength());
  }

  private static <T> T pick(List<T> choices, ByteBuffer edits) {
    return choices.get(Byte.toUnsignedInt(edits.get()) % choices.size());
  }

  private static List<Element> elementsOf(Document file) {
    var all = file.getDocumentElement().getElementsByTagName("*");
    var elements = new ArrayList<Element>();
    for (int i = 0; i < all.getLength(); i++) elements.add((Element) all.item(i));
    return elements;
  }

  private static Document parse(byte[] file) throws Exception {
    return DocumentBuilderFactory.newDefaultNSInstance()
        .newDocumentBuilder()
        .parse(new ByteArrayInputStream(file));
  }
}
