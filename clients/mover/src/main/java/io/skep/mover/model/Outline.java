package io.skep.mover.model;

import io.skep.api.ClientException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/// The structure of a BPMN file of any engine: what is in what, and what leads where. It checks
/// nothing. Any thread may use it.
public final class Outline {
  private static final String BPMN = "http://www.omg.org/spec/BPMN/20100524/MODEL";
  private static final Set<String> OTHER_NODES =
      Set.of(
          "task", "subProcess", "adHocSubProcess", "transaction", "callActivity", "sequenceFlow");

  private final List<Node> processes = new ArrayList<>();
  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final Map<String, Tag> roots = new HashMap<>();

  private Outline(Element definitions) {
    for (Element root : inside(definitions)) {
      if (root.getLocalName().equals("process")) processes.add(add(root, null));
      else roots.put(root.getAttribute("id"), Tag.of(root, _ -> true));
    }
    for (Node node : nodes.values()) {
      Node from = nodes.get(node.tag().attribute("sourceRef"));
      if (from != null) from.outgoing.add(node);
      Node to = nodes.get(node.tag().attribute("targetRef"));
      if (to != null) to.incoming.add(node);
      Node host = nodes.get(local(node.tag().attribute("attachedToRef")));
      if (host != null) host.boundaryEvents.add(node);
    }
  }

  /// Reads a BPMN file.
  ///
  /// @param name of the file, for messages
  /// @throws ClientException if it is no BPMN
  public static Outline of(String name, byte[] xml) {
    Element root = parse(name, xml);
    if (!BPMN.equals(root.getNamespaceURI()))
      throw new ClientException(
          "Expected BPMN in '%s', but it begins with <%s>".formatted(name, root.getTagName()));
    return new Outline(root);
  }

  /// The root of any XML file, such as one of decisions.
  ///
  /// @throws ClientException if it is no XML
  public static Tag xml(String name, byte[] xml) {
    return Tag.of(parse(name, xml), _ -> true);
  }

  public List<Node> processes() {
    return List.copyOf(processes);
  }

  /// Processes, flow nodes and sequence flows at any depth, in the order of the file.
  public List<Node> nodes() {
    return List.copyOf(nodes.values());
  }

  /// `null` if there is none with that id.
  public @Nullable Node find(String id) {
    return nodes.get(id);
  }

  /// As [#find], for an element that has to be there.
  ///
  /// @throws ClientException if there is none with that id
  public Node node(String id) {
    Node node = nodes.get(id);
    if (node != null) return node;
    throw new ClientException(
        "Expected an element '%s' in the model, but it has none".formatted(id));
  }

  /// The message, signal, error or escalation of an event, a receive task or a send task; `null` if
  /// it names none.
  public @Nullable Tag referredBy(Node node) {
    Tag definition = node.eventDefinition();
    String reference =
        definition == null
            ? node.tag().attribute("messageRef")
            : definition.attribute(node.eventKind() + "Ref");
    return reference.isEmpty() ? null : roots.get(local(reference));
  }

  static boolean isNode(Element element) {
    String name = element.getLocalName();
    return BPMN.equals(element.getNamespaceURI())
        && (OTHER_NODES.contains(name)
            || name.endsWith("Task")
            || name.endsWith("Event")
            || name.endsWith("Gateway"));
  }

  private Node add(Element element, @Nullable Node parent) {
    var node = new Node(element, parent);
    if (!node.id().isEmpty()) nodes.put(node.id(), node);
    for (Element inner : inside(element)) if (isNode(inner)) node.children.add(add(inner, node));
    return node;
  }

  /// A reference may have the prefix of a namespace.
  private static String local(String reference) {
    return reference.substring(reference.indexOf(':') + 1);
  }

  private static List<Element> inside(Element element) {
    var all = new ArrayList<Element>();
    for (var inner = element.getFirstChild(); inner != null; inner = inner.getNextSibling())
      if (inner instanceof Element child && BPMN.equals(child.getNamespaceURI())) all.add(child);
    return all;
  }

  private static Element parse(String name, byte[] xml) {
    try {
      var factory = DocumentBuilderFactory.newDefaultNSInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      var builder = factory.newDocumentBuilder();
      // The default one prints.
      builder.setErrorHandler(new DefaultHandler());
      return builder.parse(new ByteArrayInputStream(xml)).getDocumentElement();
    } catch (SAXException | IOException e) {
      throw new ClientException("Expected XML in '%s', but: %s".formatted(name, e.getMessage()), e);
    } catch (ParserConfigurationException e) {
      throw new IllegalStateException("Expected the JDK's XML parser", e);
    }
  }
}
