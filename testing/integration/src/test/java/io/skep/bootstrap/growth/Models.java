package io.skep.bootstrap.growth;

import static java.util.stream.Collectors.joining;

import java.util.stream.IntStream;

/// Pieces of BPMN and JSON for the [Shape]s.
final class Models {
  static final String PROCESS = "main";

  /// The job type of tasks within a shape.
  static final String WORK = "work";

  /// The job type of the task that keeps the instance active after its shape has run.
  static final String LAST = "last";

  static final String MESSAGE = "paid";

  /// The length of an [#order], with its comma.
  static final int ORDER_BYTES = 100;

  private Models() {}

  /// Exactly [#ORDER_BYTES] less one. Its fraction keeps lists of orders off the quickest paths.
  static String order(int number) {
    return "{\"id\":\"order-%05d\",\"amount\":%d.5,\"note\":\"%s\"}"
        .formatted(number, 10_000 + number, "n".repeat(52));
  }

  static String orders(int count) {
    return IntStream.range(0, count).mapToObj(Models::order).collect(joining(",", "[", "]"));
  }

  /// A file whose process runs an activity, and then waits for the job [#LAST].
  ///
  /// @param activity has the ID `a`
  /// @param called further processes
  static String once(String activity, String called) {
    return file(activity + flow("start", "a") + flow("a", "last"), called);
  }

  /// A file whose process repeats an activity, and counts the rounds in `i`.
  ///
  /// @param condition for another round
  static String loop(String activity, String condition) {
    String again =
        """
        <exclusiveGateway id="join"/><exclusiveGateway id="split" default="split-last"/>
        <sequenceFlow id="again" sourceRef="split" targetRef="join">
          <conditionExpression><![CDATA[=%s]]></conditionExpression>
        </sequenceFlow>"""
            .formatted(condition);
    return file(
        activity
            + script("count", "i + 1", "i", "", "")
            + again
            + flow("start", "join")
            + flow("join", "a")
            + flow("a", "count")
            + flow("count", "split")
            + flow("split", "last"),
        "");
  }

  private static String file(String elements, String called) {
    return """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
            xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="file" targetNamespace="growth">
          <message id="message" name="%s">
            <extensionElements><zeebe:subscription correlationKey="=order.id"/></extensionElements>
          </message>
          %s%s
        </definitions>"""
        .formatted(
            MESSAGE, process(PROCESS, "start", task("last", LAST, "", "") + elements), called);
  }

  /// The process `child`, which runs an activity with the ID `b`.
  static String child(String activity) {
    return process("child", "begin", activity + flow("begin", "b"));
  }

  /// The process `child`, which calls itself `n` times, and then waits for a job.
  static String recursiveChild() {
    return child(
        """
        <exclusiveGateway id="b" default="b-bottom"/>
        <sequenceFlow id="deeper" sourceRef="b" targetRef="self">
          <conditionExpression>=n > 0</conditionExpression>
        </sequenceFlow>"""
            + call("self", input("n - 1", "n"), "")
            + task("bottom", WORK, "", "")
            + flow("b", "bottom"));
  }

  private static String process(String id, String start, String elements) {
    return "<process id=\"%s\" isExecutable=\"true\"><startEvent id=\"%s\"/>%s</process>"
        .formatted(id, start, elements);
  }

  private static String flow(String from, String to) {
    return "<sequenceFlow id=\"%1$s-%2$s\" sourceRef=\"%1$s\" targetRef=\"%2$s\"/>"
        .formatted(from, to);
  }

  static String task(String id, String type, String mappings, String loop) {
    String definition = "<zeebe:taskDefinition type=\"%s\"/>".formatted(type);
    return activity("serviceTask", id, definition + mappings, loop);
  }

  static String script(String id, String feel, String result, String mappings, String loop) {
    String script =
        "<zeebe:script expression=\"=%s\" resultVariable=\"%s\"/>".formatted(feel, result);
    return activity("scriptTask", id, script + mappings, loop);
  }

  /// Calls `child`, and propagates all variables in both directions.
  static String call(String id, String mappings, String loop) {
    String called =
        "<zeebe:calledElement processId=\"child\" propagateAllChildVariables=\"true\"/>";
    return activity("callActivity", id, called + mappings, loop);
  }

  static String receive(String loop) {
    return "<receiveTask id=\"a\" messageRef=\"message\">%s</receiveTask>".formatted(loop);
  }

  /// A sub-process that waits for one second more in each iteration.
  static String timer(String loop) {
    return """
        <subProcess id="a">%s<startEvent id="inner"/>
          <intermediateCatchEvent id="wait"><timerEventDefinition>
            <timeDuration>=duration("PT1S") * loopCounter</timeDuration>
          </timerEventDefinition></intermediateCatchEvent>%s
        </subProcess>"""
        .formatted(loop, flow("inner", "wait"));
  }

  private static String activity(String tag, String id, String extensions, String loop) {
    return "<%1$s id=\"%2$s\"><extensionElements>%3$s</extensionElements>%4$s</%1$s>"
        .formatted(tag, id, extensions, loop);
  }

  static String input(String feel, String target) {
    return mapping("input", feel, target);
  }

  static String output(String feel, String target) {
    return mapping("output", feel, target);
  }

  private static String mapping(String tag, String feel, String target) {
    return "<zeebe:ioMapping><zeebe:%s source=\"=%s\" target=\"%s\"/></zeebe:ioMapping>"
        .formatted(tag, feel, target);
  }

  /// A parallel multi-instance whose item is `order`.
  static String forEach(String list) {
    return multiInstance(list, "");
  }

  /// The same, which collects the value of an expression in the variable "results".
  static String collecting(String list, String result) {
    return multiInstance(
        list, "outputCollection=\"results\" outputElement=\"=%s\"".formatted(result));
  }

  private static String multiInstance(String list, String output) {
    return """
        <multiInstanceLoopCharacteristics><extensionElements>
          <zeebe:loopCharacteristics inputCollection="=%s" inputElement="order" %s/>
        </extensionElements></multiInstanceLoopCharacteristics>"""
        .formatted(list, output);
  }
}
