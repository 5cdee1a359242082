package io.skep.bootstrap.cli;

/// BPMN and DMN models for the tests of commands.
final class Models {
  /// The process `order` with the service tasks `pay` and `ship`.
  static final String ORDER = process("order", task("pay"), task("ship"));

  /// The decision `rate`: 5 for an amount above 10. Two rules match 0, which makes it fail.
  static final String RATE =
      """
      <definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/' id='rates' name='Rates' namespace='t'>
        <decision id='rate' name='Rate'><decisionTable>
          <input id='in' label='Amount'><inputExpression typeRef='number'><text>amount</text></inputExpression></input>
          <output id='out' name='rate' label='Rate' typeRef='number'/>
          <rule id='a'><inputEntry><text>0</text></inputEntry><outputEntry><text>0</text></outputEntry></rule>
          <rule id='b'><inputEntry><text>[0..10]</text></inputEntry><outputEntry><text>1</text></outputEntry></rule>
          <rule id='c'><inputEntry><text>&gt; 10</text></inputEntry><outputEntry><text>5</text></outputEntry></rule>
        </decisionTable></decision>
      </definitions>""";

  private Models() {}

  /// Returns a process that runs the elements in sequence. Boundary events and event subprocesses
  /// stay outside of the sequence. It can use the messages `paid` and `stop`, both correlated by
  /// the variable `id`, and the signal `halt`.
  static String process(String id, String... elements) {
    var body = new StringBuilder();
    String previous = "start";
    for (String element : elements) {
      body.append(element);
      if (element.startsWith("<boundaryEvent")) body.append(endAfter(idOf(element)));
      if (element.matches(
          "(?s)<(boundaryEvent|extensionElements|subProcess[^>]*triggeredByEvent).*")) continue;
      String next = idOf(element);
      body.append(flow(previous, next));
      previous = next;
    }
    return definitions(id, body + "<startEvent id='start'/>");
  }

  private static String idOf(String element) {
    return element.split("'", 3)[1];
  }

  private static String endAfter(String id) {
    return "<endEvent id='" + id + "-end'/>" + flow(id, id + "-end");
  }

  /// Returns a process with exactly this content.
  static String definitions(String id, String content) {
    return """
        <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' targetNamespace='t'
            xmlns:zeebe='http://camunda.org/schema/zeebe/1.0'>
          <message id='m1' name='paid'><extensionElements><zeebe:subscription correlationKey='=id'/></extensionElements></message>
          <message id='m2' name='stop'><extensionElements><zeebe:subscription correlationKey='=id'/></extensionElements></message>
          <signal id='s1' name='halt'/>
          <process id='%s' isExecutable='true'>%s</process>
        </definitions>"""
        .formatted(id, content);
  }

  static String flow(String from, String to) {
    return "<sequenceFlow id='%s-%s' sourceRef='%s' targetRef='%s'/>".formatted(from, to, from, to);
  }

  /// Returns a service task whose job type is its id.
  static String task(String id) {
    return element("serviceTask", id, "<zeebe:taskDefinition type='" + id + "'/>");
  }

  static String element(String type, String id, String extensions) {
    return "<%s id='%s'><extensionElements>%s</extensionElements></%s>"
        .formatted(type, id, extensions, type);
  }

  static String catchEvent(String id, String definition) {
    return "<intermediateCatchEvent id='%s'>%s</intermediateCatchEvent>".formatted(id, definition);
  }

  /// Returns a timer definition; `kind` is `timeDate` or `timeCycle`.
  static String timer(String kind, String value) {
    return "<timerEventDefinition><%s>%s</%s></timerEventDefinition>".formatted(kind, value, kind);
  }

  /// Returns the catch event `late`, which waits until the year 2100.
  static String late() {
    return catchEvent("late", timer("timeDate", "2100-01-01T00:00:00Z"));
  }

  static String condition(String expression) {
    return "<conditionalEventDefinition><condition>%s</condition></conditionalEventDefinition>"
        .formatted(expression);
  }
}
