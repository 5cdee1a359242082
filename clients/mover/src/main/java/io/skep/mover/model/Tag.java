package io.skep.mover.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Text;

/// An XML element by local names, whatever their namespaces. Unlike a DOM it can be read by several
/// threads.
///
/// @param text right in it, stripped
public record Tag(String name, Map<String, String> attributes, String text, List<Tag> children) {

  static Tag of(Element element, Predicate<Element> isKept) {
    var attributes = new HashMap<String, String>();
    NamedNodeMap all = element.getAttributes();
    for (int i = 0; i < all.getLength(); i++) {
      var one = all.item(i);
      // One without a namespace wins over an extension of the same name.
      if (one.getNamespaceURI() == null) attributes.put(one.getLocalName(), one.getNodeValue());
      else attributes.putIfAbsent(one.getLocalName(), one.getNodeValue());
    }
    var text = new StringBuilder();
    var children = new ArrayList<Tag>();
    for (var inner = element.getFirstChild(); inner != null; inner = inner.getNextSibling()) {
      if (inner instanceof Text part) text.append(part.getData());
      if (inner instanceof Element child && isKept.test(child)) children.add(of(child, _ -> true));
    }
    return new Tag(
        element.getLocalName(),
        Map.copyOf(attributes),
        text.toString().strip(),
        List.copyOf(children));
  }

  /// Empty if it has none of that name.
  public String attribute(String name) {
    return attributes.getOrDefault(name, "");
  }

  /// The first at the end of a path of names, such as `extensionElements`, `taskDefinition`; `null`
  /// if there is none.
  public @Nullable Tag child(String... path) {
    List<Tag> all = all(path);
    return all.isEmpty() ? null : all.getFirst();
  }

  /// All at the end of a path of names.
  public List<Tag> all(String... path) {
    List<Tag> found = List.of(this);
    for (String step : path)
      found =
          found.stream()
              .flatMap(outer -> outer.children.stream())
              .filter(inner -> inner.name.equals(step))
              .toList();
    return found;
  }
}
