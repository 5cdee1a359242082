package io.skep.bootstrap.replay.recorder;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Writes BPMN from the lines of a scenario.
///
/// - `kind id part...` is an element, with its children indented. A part is an `attribute=value`,
///   one of [#PARTS] with arguments between semicolons, or XML in backticks.
/// - `a > b > if(=condition) c` are the sequence flows `a_b` and `b_c`. An ID that has no line is a
///   start event or an end event if it begins with that word, and else a task with that job type.
/// - A line in backticks is copied.
final class ModelText {
  /// `#` is the element's ID. What follows a `|` is put beside the processes.
  private static final Map<String, String> PARTS =
      Map.ofEntries(
          entry("job", "<z:taskDefinition type='$0'/>"),
          entry("native", "<z:userTask/>"),
          entry("script", "<z:script resultVariable='$0' expression='$1'/>"),
          entry("call", "<z:calledElement processId='$0'/>"),
          entry("decide", "<z:calledDecision decisionId='$0' resultVariable='result'/>"),
          entry("in", "<z:input target='$0' source='$1'/>"),
          entry("out", "<z:output target='$0' source='$1'/>"),
          entry("property", "<z:property name='$0' value='$1'/>"),
          entry("listener", "<z:executionListener eventType='$0' type='$1'/>"),
          entry("taskListener", "<z:taskListener eventType='$0' type='$1'/>"),
          entry("after", timer("timeDuration")),
          entry("date", timer("timeDate")),
          entry("cycle", timer("timeCycle")),
          entry("message", "<messageEventDefinition messageRef='#_m'/>|" + message()),
          entry("receive", "|" + message()),
          entry(
              "starter",
              "<messageEventDefinition messageRef='#_m'/>|<message id='#_m' name='$0'/>"),
          entry("signal", "<signalEventDefinition signalRef='#_s'/>|<signal id='#_s' name='$0'/>"),
          entry("error", "<errorEventDefinition errorRef='#_e'/>|<error id='#_e' errorCode='$0'/>"),
          entry(
              "escalation",
              "<escalationEventDefinition escalationRef='#_e'/>|<escalation id='#_e' escalationCode='$0'/>"),
          entry("link", "<linkEventDefinition name='$0'/>"),
          entry("compensate", "<compensateEventDefinition/>"),
          entry("terminate", "<terminateEventDefinition/>"),
          entry(
              "condition",
              "<conditionalEventDefinition><condition>$0</condition></conditionalEventDefinition>"),
          entry("each", loop("false", "", "")),
          entry("eachInTurn", loop("true", "", "")),
          entry("eachUntil", loop("false", "", "<completionCondition>$1</completionCondition>")),
          entry("collect", loop("false", " outputCollection='results' outputElement='$1'", "")));

  /// The extension elements that hold those of [#PARTS].
  private static final Map<String, String> GROUPS =
      Map.of(
          "in", "z:ioMapping",
          "out", "z:ioMapping",
          "property", "z:properties",
          "listener", "z:executionListeners",
          "taskListener", "z:taskListeners");

  private final StringBuilder besideProcesses = new StringBuilder();

  private record Flow(String source, String target, String condition) {
    String id() {
      return source + "_" + target;
    }
  }

  private ModelText() {}

  static String of(List<Line> processes) {
    var model = new ModelText();
    var xml = new StringBuilder();
    for (Line process : processes) xml.append(model.element(process, List.of()));
    return """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" \
      xmlns:z="http://camunda.org/schema/zeebe/1.0" xmlns:other="urn:other" \
      xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="urn:test">%s%s</definitions>"""
        .formatted(model.besideProcesses, xml);
  }

  private static String timer(String kind) {
    return "<timerEventDefinition><%s>$0</%1$s></timerEventDefinition>".formatted(kind);
  }

  private static String message() {
    return "<message id='#_m' name='$0'>%s</message>"
        .formatted(tag("extensionElements", "<z:subscription correlationKey='$1'/>"));
  }

  private static String loop(String isSequential, String attributes, String children) {
    String loop =
        "<z:loopCharacteristics inputCollection='$0' inputElement='item'%s/>".formatted(attributes);
    return "<multiInstanceLoopCharacteristics isSequential='%s'>%s%s</multiInstanceLoopCharacteristics>"
        .formatted(isSequential, tag("extensionElements", loop), children);
  }

  private static String tag(String name, String content) {
    return content.isEmpty() ? "" : "<%s>%s</%1$s>".formatted(name, content);
  }

  private String element(Line line, List<Flow> flows) {
    if (line.text().startsWith("`")) return Line.inner(line.text());
    List<String> words = line.words();
    String kind = words.getFirst();
    String id = words.get(1);
    var head = new StringBuilder("<%s id='%s'".formatted(kind, id));
    if (kind.equals("process") && !line.text().contains("isExecutable="))
      head.append(" isExecutable='true'");
    var groups = new LinkedHashMap<String, String>();
    var extensions = new StringBuilder();
    var children = new StringBuilder();
    for (Flow flow : flows) if (flow.target.equals(id)) children.append(tag("incoming", flow.id()));
    for (Flow flow : flows) if (flow.source.equals(id)) children.append(tag("outgoing", flow.id()));
    for (String part : words.subList(2, words.size())) {
      if (part.matches("[\\w:]+=.*")) {
        head.append(' ').append(part.replaceFirst("=", "='")).append('\'');
        continue;
      }
      String xml = part.startsWith("`") ? Line.inner(part) : expand(part, id);
      String group = GROUPS.get(part.replaceFirst("\\(.*", ""));
      if (group != null) groups.merge(group, xml, String::concat);
      else if (xml.matches("<\\w+:.*")) extensions.append(xml);
      else children.append(xml);
    }
    groups.forEach((group, xml) -> extensions.append(tag(group, xml)));
    return "%s>%s%s%s</%s>"
        .formatted(
            head, tag("extensionElements", extensions.toString()), children, content(line), kind);
  }

  private String expand(String part, String id) {
    int open = part.indexOf('(');
    String template = PARTS.get(part.substring(0, open)).replace("#", id);
    List<String> arguments = Line.split(Line.inner(part.substring(open)), ';');
    String[] halves = template.split("\\|", -1);
    for (int half = 0; half < halves.length; half++)
      for (int i = 0; i < arguments.size(); i++)
        halves[half] = halves[half].replace("$" + i, escape(arguments.get(i)));
    if (halves.length > 1) besideProcesses.append(halves[1]);
    return halves[0];
  }

  private String content(Line scope) {
    var flows = new ArrayList<Flow>();
    var elements = new ArrayList<Line>();
    Set<String> implicit = new LinkedHashSet<>();
    for (Line line : scope.children()) {
      if (line.words().contains(">")) addFlows(line.words(), flows, implicit);
      else elements.add(line);
    }
    for (Line line : elements) if (line.words().size() > 1) implicit.remove(line.words().get(1));
    elements.addAll(0, implicit.stream().map(ModelText::implicit).toList());
    var xml = new StringBuilder();
    for (Flow flow : flows)
      xml.append(
          "<sequenceFlow id='%s' sourceRef='%s' targetRef='%s'>%s</sequenceFlow>"
              .formatted(
                  flow.id(), flow.source, flow.target, tag("conditionExpression", flow.condition)));
    for (Line line : elements) xml.append(element(line, flows));
    return xml.toString();
  }

  private static void addFlows(List<String> words, List<Flow> flows, Set<String> ids) {
    String source = null;
    String condition = "";
    for (String word : words) {
      if (word.startsWith("if(")) condition = escape(Line.inner(word.substring(2)));
      else if (!word.equals(">")) {
        if (source != null) flows.add(new Flow(source, word, condition));
        ids.add(word);
        source = word;
        condition = "";
      }
    }
  }

  private static Line implicit(String id) {
    if (id.startsWith("start")) return new Line("startEvent " + id, List.of());
    if (id.startsWith("end")) return new Line("endEvent " + id, List.of());
    return new Line("serviceTask %s job(%1$s)".formatted(id), List.of());
  }

  private static String escape(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace("'", "&apos;");
  }
}
