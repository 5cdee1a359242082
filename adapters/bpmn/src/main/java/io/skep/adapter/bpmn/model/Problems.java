package io.skep.adapter.bpmn.model;

import io.skep.adapter.bpmn.model.xml.LongTexts;
import io.skep.adapter.bpmn.model.xml.SourceLines;
import io.skep.domain.expression.ProcessReader.RulesObjection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.camunda.bpm.model.xml.impl.instance.DomElementImpl;
import org.camunda.bpm.model.xml.instance.DomElement;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.w3c.dom.Element;

/// What is wrong with a model, each with the element that a person has to look at and its line.
public final class Problems {
  /// A message that clients show to people need not be longer.
  private static final int MAX_CHARACTERS = 12 * 1024;

  private record Place(String kind, DomElement element) {}

  private final Map<Place, Set<String>> byPlace = new LinkedHashMap<>();
  private boolean isBroken;

  private record Rules(String bpmnProcessId, boolean isStandard) {}

  private final Map<Rules, Problems> byRules = new LinkedHashMap<>();

  private Problems sinceLogic2;

  /// The problems that release 0.1 did not look for. The file stays readable.
  Problems sinceLogic2() {
    if (sinceLogic2 == null) sinceLogic2 = new Problems();
    return sinceLogic2;
  }

  public void add(ModelElementInstance element, String text) {
    add(element.getDomElement(), text);
  }

  public void add(DomElement element, String text) {
    addAt(new Place("Element", element), text);
  }

  void add(Element element, String text) {
    addAt(placeOf(element), text);
  }

  void addToProcess(ModelElementInstance process, String text) {
    addAt(new Place("Process", process.getDomElement()), text);
  }

  /// Adds a problem that a start event of a process has under some rules only. The file stays
  /// readable.
  ///
  /// @param isStandard see [RulesObjection#isStandard]
  void addUnderRules(boolean isStandard, ModelElementInstance event, String text) {
    var rules = new Rules(event.getParentElement().getAttributeValue("id"), isStandard);
    byRules.computeIfAbsent(rules, _ -> new Problems()).add(event, text);
  }

  /// What [#addUnderRules] has added.
  List<RulesObjection> underRules(byte[] content) {
    var objections = new ArrayList<RulesObjection>();
    byRules.forEach(
        (rules, problems) ->
            objections.add(
                new RulesObjection(rules.bpmnProcessId, rules.isStandard, problems.text(content))));
    return List.copyOf(objections);
  }

  void addAll(Problems others) {
    others.byPlace.forEach((place, texts) -> texts.forEach(text -> addAt(place, text)));
  }

  private static Place placeOf(Element element) {
    return new Place("Element", new DomElementImpl(element));
  }

  private void addAt(Place place, String text) {
    byPlace.computeIfAbsent(place, _ -> new LinkedHashSet<>()).add(LongTexts.shorten(text));
  }

  public boolean isEmpty() {
    return byPlace.isEmpty();
  }

  boolean has(Element element) {
    return byPlace.containsKey(placeOf(element));
  }

  /// The model is refused for something that further checks rely on: references that lead to
  /// elements of the right kind, and names that the library knows.
  void noteBroken() {
    isBroken = true;
  }

  /// Runs a check. In a broken model it may fail, and has then found what it could.
  void check(Runnable check) {
    try {
      check.run();
    } catch (RuntimeException e) {
      if (!isBroken) throw e;
    }
  }

  /// @param content the file that the model was read from
  public String text(byte[] content) {
    if (isEmpty()) return "";
    var lines = SourceLines.of(content);
    var text = new StringBuilder();
    for (var entry : byPlace.entrySet()) {
      DomElement element = entry.getKey().element();
      text.append("- ").append(entry.getKey().kind()).append(": ").append(name(element));
      for (String problem : entry.getValue()) text.append("\n    - ERROR: ").append(problem);
      text.append("\n    - Line: ").append(lines.lineOf(element)).append('\n');
      if (text.length() > MAX_CHARACTERS) break;
    }
    return cut(text.toString());
  }

  static String cut(String text) {
    return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "...";
  }

  /// Its id; without one the way to it from the nearest element that has one.
  private static String name(DomElement element) {
    var id = element.getAttribute("id");
    if (id != null && !id.isEmpty()) return LongTexts.shorten(id);
    var parent = element.getParentElement();
    return parent == null ? element.getLocalName() : name(parent) + " > " + element.getLocalName();
  }
}
