package io.skep.e2e;

import static java.util.stream.Collectors.joining;

import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// A process whose instance grows without end. Each element that it adds keeps values that are made
/// from the variable `text`.
///
/// @param valueBytes the length of `text`
/// @param values how many values an element keeps, if its shape allows several
/// @param areDistinct whether each value differs from all others, and so cannot be shared
record GrowingModel(Shape shape, int valueBytes, int values, boolean areDistinct) {
  static final String ID = "growing";
  private static final String CALLED = ID + "-called";

  /// Where the values stay. Most shapes double by a reminder that leads back into its activity.
  enum Shape {
    TASK_INPUTS,
    /// The candidate groups of a user task.
    TASK_ATTRIBUTES,
    SUBSCRIPTION_KEYS,
    /// The items that a sequential loop has not started yet.
    LOOP_ITEMS,
    /// Small sub-processes double first, and get their values later, from an output mapping.
    LATE_OUTPUTS,
    /// The instances of a call activity.
    CALLED_INSTANCES,
    /// One called instance, in which a task doubles.
    WITHIN_A_CALL,
    /// Each instance calls its own process twice.
    RECURSION,
    /// An event sub-process starts a parallel loop again and again.
    REPEATED_LOOPS
  }

  /// A random model of a shape.
  ///
  /// @param fixedBytes the size of its values; 0 for a random one from 100 bytes on: up to 100 KB
  ///   for distinct values, and 1,500 bytes for shared ones
  static GrowingModel of(Shape shape, SplittableRandom random, int fixedBytes) {
    double fraction = random.nextDouble();
    int values = random.nextInt(1, 6);
    boolean areDistinct = random.nextInt(4) > 0;
    // Each use of a shared value takes time but no memory, so large ones reach the limit only after
    // many minutes.
    int randomBytes = (int) (100 * Math.pow(areDistinct ? 1_000 : 15, fraction));
    return new GrowingModel(shape, fixedBytes > 0 ? fixedBytes : randomBytes, values, areDistinct);
  }

  String variables() {
    return "{\"text\":\"%s\"}".formatted("x".repeat(valueBytes));
  }

  String xml() {
    String called =
        switch (shape) {
          case CALLED_INSTANCES -> process(CALLED, task("work", inputs()));
          case WITHIN_A_CALL -> process(CALLED, task("work", inputs()) + reminder());
          default -> "";
        };
    return """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:z="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
        <message id="reply" name="reply"><extensionElements><z:subscription correlationKey="=%s"/></extensionElements></message>
        %s%s</definitions>"""
        .formatted(
            value(0),
            process(ID, body()),
            called.replaceAll("(id|Ref)=\"(?!" + CALLED + ")", "$0c-"));
  }

  /// The elements after the start event, of which the first is `work`.
  private String body() {
    return switch (shape) {
      case TASK_INPUTS -> task("work", inputs()) + reminder();
      case TASK_ATTRIBUTES ->
          "<userTask id=\"work\"><extensionElements><z:userTask/><z:assignmentDefinition candidateGroups=\"=%s\"/></extensionElements></userTask>"
                  .formatted(list())
              + reminder();
      case SUBSCRIPTION_KEYS -> "<receiveTask id=\"work\" messageRef=\"reply\"/>" + reminder();
      case LOOP_ITEMS ->
          task("work", "").replace("</serviceTask>", loop(true, "append(%s, 0)".formatted(list())))
              + "</serviceTask>"
              + reminder();
      case LATE_OUTPUTS -> lateOutputs() + reminder();
      case CALLED_INSTANCES -> call(CALLED, "", "") + reminder();
      case WITHIN_A_CALL -> call(CALLED, "", "");
      case RECURSION ->
          pause("work", "PT0.1S", "")
              + flow("work", "call")
              + call(ID, inputs(), loop(false, "[1, 2]")).replace("\"work\"", "\"call\"");
      case REPEATED_LOOPS ->
          task("work", "")
              + "<subProcess id=\"again\" triggeredByEvent=\"true\"><startEvent id=\"tick\" isInterrupting=\"false\">%s</startEvent>"
                  .formatted(timer("timeCycle", "R/PT0.1S"))
              + flow("tick", "each")
              + task("each", inputs()).replace("</serviceTask>", "")
              + loop(false, "for i in 1..500 return i")
              + "</serviceTask></subProcess>";
    };
  }

  private String lateOutputs() {
    String blanks = mappings("input", _ -> "null");
    return "<subProcess id=\"work\"><extensionElements>%s</extensionElements><startEvent id=\"begin\"/>"
            .formatted(blanks)
        + flow("begin", "wait")
        + pause("wait", "PT3S", mappings("output", this::value))
        + flow("wait", "rest")
        + task("rest", "")
        + "</subProcess>";
  }

  private static String process(String id, String body) {
    return "<process id=\"%s\" isExecutable=\"true\"><startEvent id=\"start\"/>%s%s</process>\n"
        .formatted(id, flow("start", "work"), body);
  }

  private static String reminder() {
    return "<boundaryEvent id=\"remind\" attachedToRef=\"work\" cancelActivity=\"false\">%s</boundaryEvent>"
            .formatted(timer("timeCycle", "R/PT0.2S"))
        + flow("remind", "work");
  }

  private static String task(String id, String extensions) {
    return "<serviceTask id=\"%s\"><extensionElements><z:taskDefinition type=\"absent\"/>%s</extensionElements></serviceTask>"
        .formatted(id, extensions);
  }

  private static String call(String process, String extensions, String loop) {
    return "<callActivity id=\"work\"><extensionElements><z:calledElement processId=\"%s\"/>%s</extensionElements>%s</callActivity>"
        .formatted(process, extensions, loop);
  }

  private static String pause(String id, String duration, String extensions) {
    return "<intermediateCatchEvent id=\"%s\"><extensionElements>%s</extensionElements>%s</intermediateCatchEvent>"
        .formatted(id, extensions, timer("timeDuration", duration));
  }

  private static String loop(boolean isSequential, String items) {
    return "<multiInstanceLoopCharacteristics isSequential=\"%b\"><extensionElements><z:loopCharacteristics inputCollection=\"=%s\"/></extensionElements></multiInstanceLoopCharacteristics>"
        .formatted(isSequential, items);
  }

  private static String timer(String kind, String value) {
    return "<timerEventDefinition><%1$s>%2$s</%1$s></timerEventDefinition>".formatted(kind, value);
  }

  private static String flow(String from, String to) {
    return "<sequenceFlow id=\"%1$s-%2$s\" sourceRef=\"%1$s\" targetRef=\"%2$s\"/>"
        .formatted(from, to);
  }

  private String inputs() {
    return mappings("input", this::value);
  }

  private String mappings(String kind, IntFunction<String> source) {
    return IntStream.range(0, values)
        .mapToObj(i -> "<z:%s source=\"=%s\" target=\"v%d\"/>".formatted(kind, source.apply(i), i))
        .collect(joining("", "<z:ioMapping>", "</z:ioMapping>"));
  }

  private String list() {
    return IntStream.range(0, values).mapToObj(this::value).collect(joining(", ", "[", "]"));
  }

  private String value(int index) {
    return areDistinct ? "text + uuid()" : "text + string(%d)".formatted(index);
  }
}
