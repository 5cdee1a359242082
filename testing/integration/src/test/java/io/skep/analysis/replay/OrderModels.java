package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.process.deployment.Resource;

/// Writes small models whose elements run in sequence.
final class OrderModels {
  private OrderModels() {}

  static Resource order(String... elements) {
    return model("order", elements);
  }

  /// The elements in sequence, except for boundary events, event sub-processes and extensions.
  static Resource model(String id, String... elements) {
    var body = new StringBuilder();
    String previous = "start";
    for (String element : elements) {
      body.append(element);
      if (element.matches("<(boundaryEvent|extensionElements|subProcess).*")) continue;
      String next = element.split("'", 3)[1];
      body.append(flow(previous, next));
      previous = next;
    }
    return Production.file(
        id + ".bpmn",
        """
        <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' targetNamespace='t'
            xmlns:zeebe='http://camunda.org/schema/zeebe/1.0'>
          <message id='m' name='paid'><extensionElements><zeebe:subscription correlationKey='=id'/></extensionElements></message>
          <signal id='s' name='go'/>
          <process id='%s' isExecutable='true'>%s<startEvent id='start'/><endEvent id='end'/>%s</process>
        </definitions>"""
            .formatted(id, body, flow(previous, "end")));
  }

  static Resource decision(String expression) {
    return Production.file(
        "rate.dmn",
        """
        <definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/' id='rates' name='Rates' namespace='t'>
          <decision id='rate' name='Rate'><variable name='rate'/><literalExpression><text>%s</text></literalExpression></decision>
        </definitions>"""
            .formatted(expression));
  }

  static Resource replaced(Resource file, String old, String text) {
    return Production.file(file.name(), new String(file.content(), UTF_8).replace(old, text));
  }

  static String flow(String from, String to) {
    return "<sequenceFlow id='%s-%s' sourceRef='%s' targetRef='%s'/>".formatted(from, to, from, to);
  }

  static String element(String type, String id, String extensions) {
    return "<%s id='%s'><extensionElements>%s</extensionElements></%s>"
        .formatted(type, id, extensions, type);
  }

  static String task(String id) {
    return element("serviceTask", id, "<zeebe:taskDefinition type='work'/>");
  }

  static String mapped(String source) {
    return mapped(source, "price");
  }

  static String mapped(String source, String target) {
    return element(
        "serviceTask",
        "pay",
        "<zeebe:taskDefinition type='work'/><zeebe:ioMapping><zeebe:output source='=%s' target='%s'/></zeebe:ioMapping>"
            .formatted(source, target));
  }

  static String script(String id, String expression) {
    return element(
        "scriptTask",
        id,
        "<zeebe:script expression='=%s' resultVariable='%s'/>".formatted(expression, id));
  }

  static String boundary(String definition) {
    return "<boundaryEvent id='aside' attachedToRef='pay'>%s</boundaryEvent>".formatted(definition)
        + flow("aside", "end");
  }

  static String timeout(String duration) {
    return boundary(timer(duration));
  }

  static String pause(String duration) {
    return "<intermediateCatchEvent id='pause'>%s</intermediateCatchEvent>"
        .formatted(timer(duration));
  }

  static String timer(String duration) {
    return "<timerEventDefinition><timeDuration>%s</timeDuration></timerEventDefinition>"
        .formatted(duration);
  }
}
