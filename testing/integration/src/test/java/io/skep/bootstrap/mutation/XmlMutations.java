package io.skep.bootstrap.mutation;

import io.skep.bootstrap.mutation.Mutation.Change;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.Attr;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.NodeList;

/// Lists the mutations of a BPMN or DMN file.
final class XmlMutations {
  private static final List<String> FILLERS = List.of("x", "x", "9", " ", "ä", "😀");

  private final Document original;
  private final Transformer writer;
  private final List<Mutation> all = new ArrayList<>();

  private XmlMutations(byte[] file) throws Exception {
    var parsers = DocumentBuilderFactory.newDefaultNSInstance();
    parsers.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
    original = parsers.newDocumentBuilder().parse(new ByteArrayInputStream(file));
    writer = TransformerFactory.newDefaultInstance().newTransformer();
  }

  static List<Mutation> of(byte[] file) throws Exception {
    var mutations = new XmlMutations(file);
    NodeList elements = mutations.original.getElementsByTagName("*");
    for (int i = 0, count = elements.getLength(); i < count; i++)
      for (Change change : Change.values()) mutations.addFor((Element) elements.item(i), i, change);
    return mutations.all;
  }

  private void addFor(Element element, int index, Change change) {
    String path = element.getLocalName();
    if (element.getParentNode() instanceof Element parent) {
      path = parent.getLocalName() + "/" + path;
      if (change != Change.EMPTY || element.hasChildNodes())
        add(change + " " + path, index, (copy, random) -> edit(copy, change, random));
    }
    NamedNodeMap attributes = element.getAttributes();
    for (int i = 0; i < attributes.getLength(); i++) {
      if (XMLConstants.XMLNS_ATTRIBUTE_NS_URI.equals(attributes.item(i).getNamespaceURI()))
        continue;
      String name = attributes.item(i).getNodeName();
      add(
          change + " " + path + "@" + name,
          index,
          (copy, random) -> edit(copy.getAttributeNode(name), change, random));
    }
  }

  private void add(String kind, int index, BiConsumer<Element, SplittableRandom> edit) {
    all.add(
        new Mutation(
            kind,
            random -> {
              var copy = (Document) original.cloneNode(true);
              edit.accept((Element) copy.getElementsByTagName("*").item(index), random);
              var out = new ByteArrayOutputStream();
              writer.transform(new DOMSource(copy), new StreamResult(out));
              return out.toByteArray();
            }));
  }

  private static void edit(Attr attribute, Change change, SplittableRandom random) {
    switch (change) {
      case EMPTY -> attribute.setValue("");
      case REMOVE -> attribute.getOwnerElement().removeAttributeNode(attribute);
      case LENGTHEN ->
          attribute.setValue(Mutation.lengthened(attribute.getValue(), FILLERS, random));
    }
  }

  /// An element without a text of its own is lengthened by repeating it.
  private static void edit(Element element, Change change, SplittableRandom random) {
    switch (change) {
      case EMPTY -> element.setTextContent("");
      case REMOVE -> element.getParentNode().removeChild(element);
      case LENGTHEN -> {
        String text = element.getTextContent();
        if (text.isBlank() || element.getElementsByTagName("*").item(0) != null)
          element.getParentNode().insertBefore(element.cloneNode(true), element);
        else element.setTextContent(Mutation.lengthened(text, FILLERS, random));
      }
    }
  }
}
