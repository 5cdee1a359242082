package io.skep.bootstrap;

import java.util.SplittableRandom;

/// A BPMN file that is drawn from a seed: blocks within blocks, of most kinds of elements. Its
/// instances need the variables of [#VARIABLES], and `ok` before some incidents can be resolved.
final class DrawnModel {
  static final String VARIABLES = "{'id':'%s','items':[3,4,5],'last':0}";

  /// The ids of the elements by which a block is entered and left.
  private record Block(String first, String last) {}

  private final SplittableRandom random;
  private final String processId;
  private final StringBuilder roots = new StringBuilder();
  private StringBuilder xml = new StringBuilder();
  private StringBuilder associations = new StringBuilder();
  private int count;

  /// Whether the block may run twice at once. It then waits for no message: either could get it.
  private boolean isRepeated;

  private DrawnModel(long seed, String processId) {
    random = new SplittableRandom(seed);
    this.processId = processId;
  }

  static String of(long seed, String processId) {
    var model = new DrawnModel(seed, processId);
    model.process(processId, 3);
    return """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="drawn">
        <error id="error" errorCode="wrong"/>
        %s</definitions>
        """
        .formatted(model.roots.toString().replace('\'', '"'));
  }

  private void process(String id, int depth) {
    String content = content(depth, true);
    roots.append("<process id='%s' isExecutable='true'>\n%s</process>\n".formatted(id, content));
  }

  private String content(int depth, boolean mayHaveHandler) {
    StringBuilder around = xml;
    StringBuilder outer = associations;
    xml = new StringBuilder();
    associations = new StringBuilder();
    Block blocks = then(block(depth), block(depth - 1));
    then(then(node("startEvent", "", ""), blocks), node("endEvent", "", ""));
    if (mayHaveHandler && oneIn(3)) eventSubProcess();
    // The schema wants associations behind all elements.
    String content = xml.append(associations).toString();
    associations = outer;
    xml = around;
    return content;
  }

  private Block block(int depth) {
    if (depth <= 0) return waitState();
    return switch (random.nextInt(12)) {
      case 0, 1 -> branches("parallelGateway", depth);
      case 2 -> branches("inclusiveGateway", depth);
      case 3 -> branches("exclusiveGateway", depth);
      case 4 -> guarded(node("subProcess", "", inputs() + content(depth - 1, true)));
      case 5, 6 -> multiInstance(depth);
      case 7 -> call(depth);
      case 8 -> compensation(depth);
      case 9 -> loop(depth);
      case 10 -> adHoc();
      default -> then(block(depth - 1), block(depth - 1));
    };
  }

  private Block waitState() {
    return switch (random.nextInt(10)) {
      case 0, 1 -> guarded(userTask());
      case 2 -> node("intermediateCatchEvent", "", event(false));
      case 3 -> race();
      case 4 -> failing();
      case 5, 6 -> guarded(task("", ""));
      default -> task("", "");
    };
  }

  private Block task(String attributes, String more) {
    String mappings =
        oneIn(3)
            ? "<zeebe:ioMapping><zeebe:input source='=last' target='seen'/><zeebe:output source='=[seen, last]' target='pair'/></zeebe:ioMapping>"
            : "";
    String listeners =
        oneIn(4) && more.isEmpty()
            ? "<zeebe:executionListeners><zeebe:executionListener eventType='start' type='first'/><zeebe:executionListener eventType='start' type='hear'/><zeebe:executionListener eventType='end' type='hear'/></zeebe:executionListeners>"
            : "";
    String definition =
        "<zeebe:taskDefinition type='=&quot;work-&quot; + string(last)'/><zeebe:taskHeaders><zeebe:header key='a' value='b'/></zeebe:taskHeaders>";
    return node("serviceTask", attributes, extensions(definition + mappings + listeners) + more);
  }

  private Block userTask() {
    var listeners = new StringBuilder();
    for (String event : new String[] {"creating", "assigning", "completing", "canceling"})
      if (oneIn(4))
        listeners.append("<zeebe:taskListener eventType='%s' type='ask'/>".formatted(event));
    return node(
        "userTask",
        "",
        extensions(
            "<zeebe:userTask/><zeebe:assignmentDefinition %s candidateGroups='a,b'/><zeebe:taskListeners>%s</zeebe:taskListeners>"
                .formatted(oneIn(2) ? "assignee='=id'" : "", listeners)));
  }

  /// Has an incident until `ok` is set.
  private Block failing() {
    String value = "source='=assert(ok, ok != null)' target='checked'";
    if (oneIn(3)) {
      Block gateway = node("exclusiveGateway", "", "");
      Block next = task("", "");
      flow(gateway, next, "=ok");
      return new Block(gateway.first, next.last);
    }
    String mapping = "<zeebe:%s %s/>".formatted(oneIn(2) ? "input" : "output", value);
    return node(
        "serviceTask",
        "",
        extensions(
            "<zeebe:taskDefinition type='work'/><zeebe:ioMapping>"
                + mapping
                + "</zeebe:ioMapping>"));
  }

  private Block branches(String kind, int depth) {
    Block split = node(kind, "", "");
    Block join = node(kind, "", "");
    for (int i = 0, all = 2 + random.nextInt(2); i < all; i++) {
      boolean isSure = kind.equals("parallelGateway");
      String condition = isSure ? "" : i == all - 1 ? "=true" : "=even(last + %d)".formatted(i);
      if (i == 1 && oneIn(3)) {
        flow(split, join, condition);
      } else {
        Block branch = block(depth - 1 - random.nextInt(2));
        flow(split, branch, condition);
        then(branch, join);
      }
    }
    return new Block(split.first, join.last);
  }

  private Block race() {
    Block gateway = node("eventBasedGateway", "", "");
    Block join = node("exclusiveGateway", "", "");
    then(then(gateway, node("intermediateCatchEvent", "", timer(false))), join);
    then(then(gateway, node("intermediateCatchEvent", "", event(false))), join);
    return new Block(gateway.first, join.last);
  }

  private Block loop(int depth) {
    String turns = "turns" + ++count;
    Block begin = script("=0", turns);
    Block again = node("exclusiveGateway", "", "");
    Block decision = node("exclusiveGateway", "", "");
    Block out = node("task", "", "");
    then(
        then(then(then(begin, again), block(depth - 1)), script("=%s + 1".formatted(turns), turns)),
        decision);
    flow(decision, again, "=%s = 1".formatted(turns));
    flow(decision, out, "=%s != 1".formatted(turns));
    return new Block(begin.first, out.last);
  }

  private Block script(String expression, String result) {
    return node(
        "scriptTask",
        "",
        extensions(
            "<zeebe:script expression='%s' resultVariable='%s'/>".formatted(expression, result)));
  }

  private Block multiInstance(int depth) {
    boolean isSequential = oneIn(2);
    String loop =
        "<multiInstanceLoopCharacteristics isSequential='%s'>%s%s</multiInstanceLoopCharacteristics>"
            .formatted(
                isSequential,
                extensions(
                    "<zeebe:loopCharacteristics inputCollection='=items' inputElement='item' outputCollection='results%d' outputElement='%s'/>"
                        .formatted(++count, oneIn(2) ? "=result" : "=item * 2")),
                oneIn(3)
                    ? "<completionCondition>=numberOfCompletedInstances = 2</completionCondition>"
                    : "");
    if (oneIn(2)) return guarded(task("", loop));
    boolean before = isRepeated;
    isRepeated |= !isSequential;
    String content = content(depth - 2, false);
    isRepeated = before;
    return guarded(node("subProcess", "", loop + content));
  }

  private Block call(int depth) {
    String called = processId + "-" + ++count;
    process(called, depth - 2);
    String element =
        "<zeebe:calledElement processId='%s' propagateAllChildVariables='%s'/>"
            .formatted(called, oneIn(2));
    return guarded(node("callActivity", "", extensions(element)));
  }

  private Block adHoc() {
    StringBuilder around = xml;
    xml = new StringBuilder();
    Block one = then(task("", ""), task("", ""));
    Block other = task("", "");
    String content = xml.toString();
    xml = around;
    String chosen =
        "<zeebe:adHoc activeElementsCollection='=[&quot;%s&quot;, &quot;%s&quot;]' outputCollection='outcomes%d' outputElement='=last'/>"
            .formatted(one.first, other.first, count);
    return node("adHocSubProcess", "", extensions(chosen) + content);
  }

  private Block compensation(int depth) {
    Block done = oneIn(3) ? then(undoable(), undoable()) : undoable();
    Block thrower = node("intermediateThrowEvent", "", "<compensateEventDefinition/>");
    return then(then(done, block(depth - 2)), thrower);
  }

  private Block undoable() {
    Block activity = task("", "");
    Block event = boundary(activity, true, "<compensateEventDefinition/>");
    Block handler = task("isForCompensation='true'", "");
    associations.append(
        "<association id='e%d' associationDirection='One' sourceRef='%s' targetRef='%s'/>\n"
            .formatted(++count, event.first, handler.first));
    return activity;
  }

  /// Perhaps with a boundary event.
  private Block guarded(Block activity) {
    if (oneIn(2)) return activity;
    if (oneIn(2)) {
      then(then(boundary(activity, false, event(true)), task("", "")), node("endEvent", "", ""));
      return activity;
    }
    String event = oneIn(4) ? "<errorEventDefinition errorRef='error'/>" : event(false);
    Block join = node("exclusiveGateway", "", "");
    then(then(boundary(activity, true, event), task("", "")), join);
    return then(activity, join);
  }

  private Block boundary(Block activity, boolean interrupts, String event) {
    String attributes =
        "attachedToRef='%s' cancelActivity='%s'".formatted(activity.first, interrupts);
    return node("boundaryEvent", attributes, event);
  }

  private void eventSubProcess() {
    StringBuilder around = xml;
    xml = new StringBuilder();
    boolean interrupts = oneIn(3);
    Block start =
        node("startEvent", "isInterrupting='%s'".formatted(interrupts), event(!interrupts));
    then(then(start, task("", "")), node("endEvent", "", ""));
    String content = xml.toString();
    xml = around;
    node("subProcess", "triggeredByEvent='true'", content);
  }

  private String event(boolean mayRepeat) {
    if (isRepeated || oneIn(2)) return timer(mayRepeat);
    String id = "e" + ++count;
    if (oneIn(4)) {
      roots.append("<signal id='%s' name='=id + &quot;%s&quot;'/>\n".formatted(id, id));
      return "<signalEventDefinition signalRef='%s'/>".formatted(id);
    }
    roots.append(
        "<message id='%s' name='%s'>%s</message>\n"
            .formatted(
                id, id, extensions("<zeebe:subscription correlationKey='=id + string(last)'/>")));
    return "<messageEventDefinition messageRef='%s'/>".formatted(id);
  }

  /// No two are due at the same time.
  private String timer(boolean mayRepeat) {
    String time = "PT%dH%dS".formatted(1 + random.nextInt(5), ++count);
    String definition =
        mayRepeat && oneIn(2)
            ? "<timeCycle>R2/" + time + "</timeCycle>"
            : "<timeDuration>" + time + "</timeDuration>";
    return "<timerEventDefinition>" + definition + "</timerEventDefinition>";
  }

  private String inputs() {
    return extensions(
        "<zeebe:ioMapping><zeebe:input source='=last' target='local'/></zeebe:ioMapping>");
  }

  private static String extensions(String content) {
    return "<extensionElements>" + content + "</extensionElements>";
  }

  private Block node(String kind, String attributes, String content) {
    String id = "e" + ++count;
    xml.append("<%s id='%s' %s>%s</%s>\n".formatted(kind, id, attributes, content, kind));
    return new Block(id, id);
  }

  private Block then(Block one, Block next) {
    flow(one, next, "");
    return new Block(one.first, next.last);
  }

  private void flow(Block from, Block to, String condition) {
    xml.append(
        "<sequenceFlow id='e%d' sourceRef='%s' targetRef='%s'>%s</sequenceFlow>\n"
            .formatted(
                ++count,
                from.last,
                to.first,
                condition.isEmpty()
                    ? ""
                    : "<conditionExpression>" + condition + "</conditionExpression>"));
  }

  private boolean oneIn(int many) {
    return random.nextInt(many) == 0;
  }
}
