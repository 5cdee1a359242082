package io.skep.converter.xml;

import static javax.xml.XMLConstants.XMLNS_ATTRIBUTE_NS_URI;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An element that can be changed. What is missing reads as an empty text.
public final class Element extends Node {

  /// An attribute, or the declaration of a namespace.
  ///
  /// @param namespace empty for none
  /// @param prefix empty for none
  public record Attribute(String namespace, String prefix, String name, String value) {
    public String qualifiedName() {
      return prefix.isEmpty() ? name : prefix + ":" + name;
    }

    boolean isDeclaration() {
      return namespace.equals(XMLNS_ATTRIBUTE_NS_URI);
    }
  }

  final List<Attribute> attributes = new ArrayList<>();
  final List<Node> nodes = new ArrayList<>();

  /// The white space before its end tag; null if the writer indents that.
  @Nullable String closingSpace;

  private final String prefix;
  private final int line;
  private String namespace;
  private String name;
  private @Nullable Element parent;

  Element(@Nullable Element parent, String namespace, String prefix, String name, int line) {
    this.parent = parent;
    this.namespace = namespace;
    this.prefix = prefix;
    this.name = name;
    this.line = line;
  }

  public String namespace() {
    return namespace;
  }

  /// Without its prefix.
  public String name() {
    return name;
  }

  public String qualifiedName() {
    return prefix.isEmpty() ? name : prefix + ":" + name;
  }

  /// Where its start tag begins, from 1. A new element has the line of its parent.
  public int line() {
    return line;
  }

  /// Null for the root. An element that was removed still knows its parent.
  public @Nullable Element parent() {
    return parent;
  }

  public Element root() {
    return parent == null ? this : parent.root();
  }

  public boolean is(String localName) {
    return name.equals(localName);
  }

  public void rename(String localName) {
    name = localName;
  }

  public String id() {
    return get("id");
  }

  /// An attribute without a namespace.
  public String get(String attribute) {
    return get("", attribute);
  }

  public String get(String ofNamespace, String attribute) {
    int index = indexOf(ofNamespace, attribute);
    return index < 0 ? "" : attributes.get(index).value();
  }

  /// Removes an attribute without a namespace, and gives its value.
  public String take(String attribute) {
    return take("", attribute);
  }

  public String take(String ofNamespace, String attribute) {
    int index = indexOf(ofNamespace, attribute);
    return index < 0 ? "" : attributes.remove(index).value();
  }

  public Element set(String attribute, String value) {
    return put(new Attribute("", "", attribute, value));
  }

  /// Declares the namespace if that is needed, with the prefix if that is free.
  public Element set(String ofNamespace, String wantedPrefix, String attribute, String value) {
    return put(new Attribute(ofNamespace, prefixOf(ofNamespace, wantedPrefix), attribute, value));
  }

  /// Without declarations of namespaces.
  public List<Attribute> attributes() {
    return attributes.stream().filter(attribute -> !attribute.isDeclaration()).toList();
  }

  /// A copy, so that they can be removed meanwhile.
  public List<Element> children() {
    var children = new ArrayList<Element>();
    for (Node node : nodes) if (node instanceof Element child) children.add(child);
    return children;
  }

  /// Those of this name in its own namespace.
  public List<Element> children(String localName) {
    return children().stream()
        .filter(child -> child.is(localName) && child.namespace.equals(namespace))
        .toList();
  }

  /// The first of this name in its own namespace, or null.
  public @Nullable Element child(String localName) {
    List<Element> found = children(localName);
    return found.isEmpty() ? null : found.getFirst();
  }

  /// Itself and all elements in it, in the order of the file.
  public List<Element> tree() {
    var all = new ArrayList<Element>();
    collect(all);
    return all;
  }

  /// Its own text, without white space at the ends.
  public String text() {
    var text = new StringBuilder();
    for (Node node : nodes) if (node instanceof Text part) text.append(part.value);
    return text.toString().strip();
  }

  /// Replaces its text and its child elements; comments stay.
  public Element setText(String text) {
    nodes.removeIf(node -> !(node instanceof Markup));
    nodes.forEach(comment -> comment.space = "");
    nodes.add(new Text(text, false));
    closingSpace = "";
    return this;
  }

  /// Whether it has neither elements nor text nor comments.
  public boolean isEmpty() {
    return nodes.stream().allMatch(node -> node instanceof Text text && text.value.isBlank());
  }

  /// Appends a new element of its own namespace.
  public Element add(String localName) {
    return append(new Element(this, namespace, prefix, localName, line));
  }

  /// Appends a new element. Declares the namespace if that is needed.
  public Element add(String ofNamespace, String wantedPrefix, String localName) {
    String bound = prefixOf(ofNamespace, wantedPrefix);
    return append(new Element(this, ofNamespace, bound, localName, line));
  }

  /// Moves an element here, behind all others.
  public Element append(Element child) {
    child.remove();
    if (isEmpty()) {
      nodes.clear();
      closingSpace = null;
    }
    child.parent = this;
    child.space = null;
    nodes.add(child);
    return child;
  }

  /// Appends a copy of an element, with its text and children, but without IDs and comments.
  public Element appendCopy(Element original) {
    Element copy = add(original.namespace, original.prefix, original.name);
    for (Attribute each : original.attributes()) {
      if (!each.namespace().isEmpty())
        copy.set(each.namespace(), each.prefix(), each.name(), each.value());
      else if (!each.name().equals("id")) copy.set(each.name(), each.value());
    }
    if (!original.text().isEmpty()) copy.setText(original.text());
    original.children().forEach(copy::appendCopy);
    return copy;
  }

  /// Moves it before the first of its siblings that has none of these names, if there is one.
  public Element moveBehind(Collection<String> names) {
    if (parent == null) return this;
    parent.nodes.remove(this);
    int index = 0;
    while (index < parent.nodes.size()
        && !(parent.nodes.get(index) instanceof Element other && !names.contains(other.name)))
      index++;
    // A comment stays with the element behind it.
    while (index > 0 && parent.nodes.get(index - 1) instanceof Markup) index--;
    parent.nodes.add(index, this);
    return this;
  }

  /// Moves it right behind a sibling.
  public Element moveBehind(Element sibling) {
    if (parent == null) return this;
    parent.nodes.remove(this);
    parent.nodes.add(parent.nodes.indexOf(sibling) + 1, this);
    return this;
  }

  /// Exchanges the places of two of its children.
  public void swap(Element one, Element other) {
    int first = nodes.indexOf(one);
    int second = nodes.indexOf(other);
    nodes.set(first, other);
    nodes.set(second, one);
  }

  public void remove() {
    if (parent != null && parent.nodes.remove(this) && parent.nodes.isEmpty())
      parent.closingSpace = null;
  }

  /// Moves it and all in it from one namespace to another, with the same prefixes.
  public void replaceNamespace(String former, String later) {
    for (Element element : tree()) {
      if (element.namespace.equals(former)) element.namespace = later;
      element.attributes.replaceAll(
          each ->
              each.isDeclaration() && each.value().equals(former)
                  ? new Attribute(each.namespace(), each.prefix(), each.name(), later)
                  : each);
    }
  }

  /// Whether an element or an attribute in it is of this namespace.
  public boolean uses(String ofNamespace) {
    return tree().stream()
        .anyMatch(
            element ->
                element.namespace.equals(ofNamespace)
                    || element.attributes.stream()
                        .anyMatch(attribute -> attribute.namespace().equals(ofNamespace)));
  }

  /// Removes the declarations of a namespace, unless it is used.
  public void undeclare(String ofNamespace) {
    if (uses(ofNamespace)) return;
    for (Element element : tree())
      element.attributes.removeIf(each -> each.isDeclaration() && each.value().equals(ofNamespace));
  }

  private void collect(List<Element> all) {
    all.add(this);
    for (Node node : nodes) if (node instanceof Element child) child.collect(all);
  }

  private Element put(Attribute attribute) {
    int index = indexOf(attribute.namespace(), attribute.name());
    if (index < 0) attributes.add(attribute);
    else attributes.set(index, attribute);
    return this;
  }

  private int indexOf(String ofNamespace, String attribute) {
    for (int i = 0; i < attributes.size(); i++) {
      Attribute each = attributes.get(i);
      if (each.name().equals(attribute) && each.namespace().equals(ofNamespace)) return i;
    }
    return -1;
  }

  private String prefixOf(String ofNamespace, String wanted) {
    for (Element at = this; at != null; at = at.parent) {
      for (Attribute each : at.attributes) {
        boolean isPrefix = each.isDeclaration() && !each.prefix().isEmpty();
        if (isPrefix && boundTo(each.name()).equals(ofNamespace)) return each.name();
      }
    }
    String free = wanted;
    for (int i = 2; !boundTo(free).isEmpty(); i++) free = wanted + i;
    List<Attribute> ofRoot = root().attributes;
    int index = ofRoot.size();
    while (index > 0 && !ofRoot.get(index - 1).isDeclaration()) index--;
    ofRoot.add(index, new Attribute(XMLNS_ATTRIBUTE_NS_URI, "xmlns", free, ofNamespace));
    return free;
  }

  private String boundTo(String somePrefix) {
    String own = get(XMLNS_ATTRIBUTE_NS_URI, somePrefix);
    return own.isEmpty() && parent != null ? parent.boundTo(somePrefix) : own;
  }
}
