package io.skep.domain.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.container.SubProcess;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.EndEvent;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.StartEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.gateway.EventBasedGateway;
import io.skep.domain.engine.process.element.gateway.ExclusiveGateway;
import io.skep.domain.engine.process.element.gateway.InclusiveGateway;
import io.skep.domain.engine.process.element.gateway.ParallelGateway;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.ScriptTask;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes the models of [ModelGenerator#portable] as a BPMN file. An expression is written as its
/// text, which must be FEEL; a mapping's text must be `{target: source}`.
public final class BpmnWriter {
  private static final Pattern MAPPING = Pattern.compile("\\{(\\w+): (.*)}");

  private final ProcessModel model;

  /// Messages, signals and errors, which are declared outside the process.
  private final Set<String> declarations;

  private BpmnWriter(ProcessModel model, Set<String> declarations) {
    this.model = model;
    this.declarations = declarations;
  }

  /// Returns one file with all processes.
  ///
  /// @throws IllegalArgumentException for an element or event that portable models do not have
  public static String write(List<ProcessModel> processes) {
    var roots = new LinkedHashSet<String>();
    for (ProcessModel process : processes) {
      String content = new BpmnWriter(process, roots).content(0);
      roots.add(
          tag(
              "process",
              "id='%s' isExecutable='true'".formatted(process.bpmnProcessId()),
              content));
    }
    String namespaces =
        "xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' xmlns:zeebe='http://camunda.org/schema/zeebe/1.0' targetNamespace='generated'";
    return tag("definitions", namespaces, String.join("", roots)).replace('\'', '"');
  }

  private String content(int scope) {
    var xml = new StringBuilder();
    var associations = new StringBuilder();
    for (Element element : model.elements()) {
      if (element.node().scope() != scope) continue;
      xml.append(
          element instanceof MultiInstance each
              ? element(model.element(each.inner()), loop(each))
              : element(element, ""));
      if (element instanceof BoundaryEvent(_, _, _, CompensationDefinition(int handler)))
        associations.append(
            "<association id='%s-association' associationDirection='One' sourceRef='%<s' targetRef='%s'/>\n"
                .formatted(element.id(), model.element(handler).id()));
    }
    for (Flow flow : model.flows())
      if (model.element(flow.source()).node().scope() == scope) xml.append(flow(flow));
    // The schema wants associations after all elements.
    return xml.append(associations).toString();
  }

  private String flow(Flow flow) {
    String ends =
        "id='%s' sourceRef='%s' targetRef='%s'"
            .formatted(
                flow.id(), model.element(flow.source()).id(), model.element(flow.target()).id());
    return tag("sequenceFlow", ends, optional("conditionExpression", flow.condition()));
  }

  /// The parts of an element's XML that depend on its type.
  private record Xml(String tag, String attributes, String extensions, String content) {
    Xml(String tag, String content) {
      this(tag, "", "", content);
    }
  }

  private String element(Element element, String loop) {
    Xml xml = xmlOf(element);
    Node node = element.node();
    String mappings = mapping("input", node.inputs()) + mapping("output", node.outputs());
    String extensions =
        xml.extensions
            + unlessEmpty("zeebe:ioMapping", mappings)
            + listeners("execution", node.listeners());
    return tag(
        xml.tag,
        "id='%s' %s".formatted(element.id(), xml.attributes),
        unlessEmpty("extensionElements", extensions) + loop + xml.content);
  }

  private Xml xmlOf(Element element) {
    return switch (element) {
      case StartEvent _ -> new Xml("startEvent", "");
      case EndEvent _ -> new Xml("endEvent", "");
      case HandlerStartEvent e ->
          new Xml(
              "startEvent", attribute("isInterrupting", e.interrupting()), "", event(e.event()));
      case IntermediateCatchEvent e -> new Xml("intermediateCatchEvent", event(e.event()));
      case CompensationThrowEvent _ ->
          new Xml("intermediateThrowEvent", "<compensateEventDefinition/>");
      case BoundaryEvent e -> {
        String attributes = attribute("attachedToRef", model.element(e.attachedTo()).id());
        if (!(e.event() instanceof CompensationDefinition))
          attributes += attribute("cancelActivity", e.interrupting());
        yield new Xml("boundaryEvent", attributes, "", event(e.event()));
      }
      case ExclusiveGateway e -> new Xml("exclusiveGateway", defaultOf(e.defaultFlow()), "", "");
      case InclusiveGateway e -> new Xml("inclusiveGateway", defaultOf(e.defaultFlow()), "", "");
      case ParallelGateway _ -> new Xml("parallelGateway", "");
      case EventBasedGateway _ -> new Xml("eventBasedGateway", "");
      case JobTask e -> serviceTask(e);
      case NativeUserTask e -> {
        String assignment =
            attribute("assignee", e.assignment().assignee())
                + attribute("candidateGroups", e.assignment().candidateGroups());
        String extensions =
            "<zeebe:userTask/>"
                + tag("zeebe:assignmentDefinition", assignment, "")
                + listeners("task", e.listeners());
        yield new Xml("userTask", "", extensions, "");
      }
      case ScriptTask e -> {
        String script =
            attribute("expression", e.script()) + attribute("resultVariable", e.resultVariable());
        yield new Xml("scriptTask", "", tag("zeebe:script", script, ""), "");
      }
      case CallActivity e -> {
        String called =
            attribute("processId", e.processId())
                + attribute("propagateAllParentVariables", e.givesAll())
                + attribute("propagateAllChildVariables", e.takesAll());
        yield new Xml("callActivity", "", tag("zeebe:calledElement", called, ""), "");
      }
      case SubProcess e -> new Xml("subProcess", content(e.index()));
      case EventSubProcess e ->
          new Xml("subProcess", "triggeredByEvent='true'", "", content(e.index()));
      case AdHocSubProcess e -> {
        String settings =
            attribute("activeElementsCollection", e.first()) + output(e.results(), e.result());
        yield new Xml("adHocSubProcess", "", tag("zeebe:adHoc", settings, ""), content(e.inner()));
      }
      default -> throw unsupported(element);
    };
  }

  private Xml serviceTask(JobTask task) {
    var headers = new StringBuilder();
    for (int i = 0; i < task.headers().size(); i++)
      headers.append(
          "<zeebe:header key='%s' value=%s/>"
              .formatted(task.headers().name(i), new String(task.headers().value(i), UTF_8)));
    return new Xml(
        "serviceTask",
        attribute("isForCompensation", model.isCompensationHandler(task.index())),
        tag("zeebe:taskDefinition", attribute("type", task.jobType()), "")
            + unlessEmpty("zeebe:taskHeaders", headers.toString()),
        "");
  }

  private static String loop(MultiInstance each) {
    String settings =
        attribute("inputCollection", each.items())
            + attribute("inputElement", each.item())
            + output(each.results(), each.result());
    return tag(
        "multiInstanceLoopCharacteristics",
        attribute("isSequential", each.sequential()),
        unlessEmpty("extensionElements", tag("zeebe:loopCharacteristics", settings, ""))
            + optional("completionCondition", each.completion()));
  }

  private String event(EventDefinition event) {
    return switch (event) {
      case TimerDefinition(var kind, Expression time) ->
          tag(
              "timerEventDefinition",
              "",
              switch (kind) {
                case DURATION -> optional("timeDuration", time);
                case DATE -> optional("timeDate", time);
                case CYCLE -> optional("timeCycle", time);
              });
      case MessageDefinition(Expression name, Expression key) ->
          declared(
              "message",
              attribute("name", name),
              unlessEmpty(
                  "extensionElements",
                  tag("zeebe:subscription", attribute("correlationKey", key), "")));
      case SignalDefinition(Expression name) -> declared("signal", attribute("name", name), "");
      case ErrorDefinition(String code) -> declared("error", attribute("errorCode", code), "");
      case CompensationDefinition _ -> "<compensateEventDefinition/>";
      default -> throw unsupported(event);
    };
  }

  /// Declares a message, signal or error, and returns an event definition that refers to it.
  private String declared(String kind, String attributes, String content) {
    String id = kind + "-declaration" + declarations.size();
    declarations.add(tag(kind, attribute("id", id) + attributes, content));
    return tag(kind + "EventDefinition", attribute(kind + "Ref", id), "");
  }

  private static String listeners(String kind, List<Listener> listeners) {
    var xml = new StringBuilder();
    for (Listener listener : listeners) {
      String event = listener.kind().name().replace("_LISTENER", "").toLowerCase(Locale.ROOT);
      xml.append(
          tag(
              "zeebe:" + kind + "Listener",
              attribute("eventType", event) + attribute("type", listener.jobType()),
              ""));
    }
    return unlessEmpty("zeebe:" + kind + "Listeners", xml.toString());
  }

  private static String mapping(String direction, Expression mapping) {
    if (mapping == null) return "";
    Matcher parts = MAPPING.matcher(mapping.text());
    if (!parts.matches()) throw unsupported(mapping.text());
    return tag(
        "zeebe:" + direction,
        attribute("source", "=" + parts.group(2)) + attribute("target", parts.group(1)),
        "");
  }

  private static String output(String collection, Expression element) {
    return element == null
        ? ""
        : attribute("outputCollection", collection) + attribute("outputElement", element);
  }

  private static String defaultOf(Flow flow) {
    return flow == null ? "" : attribute("default", flow.id());
  }

  /// Empty if the value is `null`.
  private static String attribute(String name, Object value) {
    return value == null ? "" : "%s='%s' ".formatted(name, text(value));
  }

  private static String optional(String tag, Expression value) {
    return value == null ? "" : tag(tag, "", text(value));
  }

  private static String text(Object value) {
    String text = value.toString();
    if (value instanceof Expression e) text = e instanceof StaticText ? e.text() : "=" + e.text();
    return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
  }

  private static String unlessEmpty(String tag, String content) {
    return content.isEmpty() ? "" : tag(tag, "", content);
  }

  private static String tag(String name, String attributes, String content) {
    return "<%s %s>%s</%s>\n".formatted(name, attributes, content, name);
  }

  private static IllegalArgumentException unsupported(Object part) {
    return new IllegalArgumentException("Expected a part of a portable model, but it is " + part);
  }
}
