package io.skep.analysis.explain;

import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ModelDescription;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What an explanation calls the elements and flows of one model. Gateways and events often have no
/// name, and are then described by the nearest element that has one. The ID is the last resort.
final class ElementNames {
  /// How many elements are visited in search of a name.
  private static final int MAX_VISITED = 10;

  private final ProcessModel model;
  private final Supplier<@Nullable ModelDescription> source;
  private boolean isRead;
  private @Nullable ModelDescription description;

  /// @param source called at most once; gives `null` if the caller may not read the model
  ElementNames(ProcessModel model, Supplier<@Nullable ModelDescription> source) {
    this.model = model;
    this.source = source;
  }

  /// For a heading: `Large?`, or `gateway after 'Check'`.
  String title(Element element) {
    String name = nameOf(element.id());
    if (!name.isEmpty()) return name;
    String place = place(element, true);
    return place == null ? element.id() : place;
  }

  /// For a sentence: `'Large?'`, or `the gateway after 'Check'`.
  String phrase(Element element) {
    return phrase(element, true);
  }

  /// Such as `the flow 'yes' to 'Review'`. Its source is the element that is being explained.
  String phrase(Flow flow) {
    String name = nameOf(flow.id());
    return "the flow %sto %s"
        .formatted(
            name.isEmpty() ? "" : quoted(name) + " ", phrase(model.element(flow.target()), false));
  }

  private String phrase(Element element, boolean prefersEarlier) {
    String name = nameOf(element.id());
    if (!name.isEmpty()) return quoted(name);
    String place = place(element, prefersEarlier);
    return place == null ? element.id() : "the " + place;
  }

  private @Nullable String place(Element element, boolean prefersEarlier) {
    String kind = kindOf(element);
    if (kind == null) return null;
    for (boolean isEarlier : List.of(prefersEarlier, !prefersEarlier)) {
      String neighbour = nearestName(element, isEarlier);
      if (neighbour != null) return kind + (isEarlier ? " after " : " before ") + quoted(neighbour);
    }
    return null;
  }

  /// `null` for an activity: if it has no name, its ID was most likely chosen to be read.
  private static @Nullable String kindOf(Element element) {
    String type = element.node().type().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    if (type.endsWith("gateway")) return "gateway";
    if (!type.endsWith("event")) return null;
    return type.startsWith("intermediate") ? "event" : type;
  }

  private @Nullable String nearestName(Element from, boolean isEarlier) {
    var open = new ArrayDeque<>(List.of(from));
    var visited = new HashSet<>(List.of(from.index()));
    while (!open.isEmpty() && visited.size() <= MAX_VISITED) {
      var node = open.remove().node();
      for (Flow flow : isEarlier ? node.incoming() : node.outgoing()) {
        Element next = model.element(isEarlier ? flow.source() : flow.target());
        if (!visited.add(next.index())) continue;
        String name = nameOf(next.id());
        if (!name.isEmpty()) return name;
        open.add(next);
      }
    }
    return null;
  }

  /// On one line; empty if it has none.
  private String nameOf(String id) {
    if (!isRead) description = source.get();
    isRead = true;
    String name = description == null ? "" : description.names().getOrDefault(id, "");
    return Reads.abbreviated(name.strip().replaceAll("\\s+", " "));
  }

  private static String quoted(String name) {
    return "'" + name + "'";
  }
}
