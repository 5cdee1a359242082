package io.skep.converter.bpmn;

import io.skep.converter.juel.Feel;
import io.skep.converter.juel.Juel;
import io.skep.converter.juel.JuelParser;
import io.skep.converter.juel.UntranslatableException;
import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Execution listeners and task listeners.
final class Listeners {
  /// The attribute that names the sequence flow from which a listener has been moved.
  static final String FLOW = "takenFlow";

  private static final Map<String, String> TASK_EVENTS =
      Map.of(
          "create", "creating",
          "assignment", "assigning",
          "update", "updating",
          "complete", "completing",
          "delete", "canceling");

  /// Text or a variable, which the starter's `JobTask` can read before the engine assigns the task.
  private static final Pattern KNOWN_ASSIGNEE =
      Pattern.compile("(?!=).*|=(juel\\()?(string\\()?[\\w.]+\\)*", Pattern.DOTALL);

  private final Expressions expressions;
  private final Mappings mappings;
  private final boolean isForStarter;
  private final Report report;

  Listeners(Expressions expressions, Mappings mappings, boolean isForStarter, Report report) {
    this.expressions = expressions;
    this.mappings = mappings;
    this.isForStarter = isForStarter;
    this.report = report;
  }

  /// Whether an element can have execution listeners for `start` or `end`.
  static boolean supports(Element node, String event) {
    if (node.is("boundaryEvent") && Model.isEvent(node, "compensate")) return false;
    if (event.equals("start")) return !node.is("startEvent") && !node.is("boundaryEvent");
    boolean throwsError = node.is("endEvent") && Model.isEvent(node, "error");
    return event.equals("end") && !node.name().endsWith("Gateway") && !throwsError;
  }

  void convertExecutionListeners(Element node) {
    dropIdle(node, "executionListener");
    if (isForStarter) failAtVariableMapping(node);
    if (mapAssignments(node)) return;
    // Start listeners first, because they may have to move to the end, and the other way round.
    var listeners = new ArrayList<>(Model.extensions(node, "executionListener"));
    listeners.sort(Comparator.comparing(listener -> listener.get("event").equals("end")));
    for (Element listener : listeners) {
      String event = listener.get("event");
      Implementation code = implementation(listener, node.id() + "-" + event);
      if (code == null) continue;
      if (!supports(node, event)) {
        String other = Map.of("start", "end", "end", "start").getOrDefault(event, "");
        if (!supports(node, other)) continue;
        report.review(
            listener,
            "This element has no '%s' listeners, so the listener runs at its %s."
                .formatted(event, other),
            "Check that the order does not matter.");
        event = other;
      }
      listener.remove();
      Element converted = Model.zeebe(node, "executionListeners").add("executionListener");
      Implementation given = code;
      code = name(converted, event, given);
      // Headers of listeners are new in Camunda 8.10: none where the type says it all.
      boolean isBare =
          code.equals(given)
              && code.headers().size() == 1
              && !code.headers().containsKey("expression");
      if (!isBare) code.writeHeaders(converted.add("taskHeaders"), "");
      code.report(report, listener, isForStarter);
      boolean runsOnTermination =
          "end".equals(given.headers().get("event")) && addTerminationListener(node, given);
      if (event.equals("end") && !node.name().endsWith("Event") && !runsOnTermination) {
        report.reviewOnce(
            listener,
            "End listeners run when their element completes, and not when it is terminated.",
            "If it has to run then too, add it as an end listener to each interrupting boundary event, and as a 'cancel' listener to the process.");
      }
    }
  }

  /// Lets the starter also run an end listener when its element is terminated.
  ///
  /// @return false if the element has no listeners for that
  private boolean addTerminationListener(Element node, Implementation code) {
    if (!isForStarter || !(node.is("process") || node.is("userTask"))) return false;
    if (node.is("process")) addExecutionListener(node, "cancel", code);
    else addTaskListener(node, "canceling", code);
    return true;
  }

  /// The starter cannot run a `DelegateVariableMapping`, and says so when it gets one as a
  /// listener. Otherwise the called instance would run without its variables.
  private static void failAtVariableMapping(Element node) {
    for (Element.Attribute each : node.attributes()) {
      if (!each.name().matches("variableMapping(Class|DelegateExpression)")) continue;
      String kind = each.name().endsWith("Class") ? "class" : "delegateExpression";
      Implementation code =
          Implementation.of(name -> name.equals(kind) ? each.value() : "", node.id() + "-mapping");
      if (code != null) addExecutionListener(node, "start", code);
    }
  }

  private static void addExecutionListener(Element node, String event, Implementation code) {
    Element converted = Model.zeebe(node, "executionListeners").add("executionListener");
    name(converted, event, code).writeHeaders(converted.add("taskHeaders"), "");
  }

  void convertTaskListeners(Element task) {
    boolean hasCreateListener =
        Model.extensions(task, "taskListener").stream()
            .anyMatch(listener -> listener.get("event").equals("create"));
    if (hasCreateListener && isForStarter) checkAssignee(task);
    if (hasCreateListener && Model.hasOnItsEdge(task, "conditional")) {
      report.review(
          task,
          "A variable that a 'create' listener sets can trigger the conditional boundary event at once. Camunda 7 waited until another variable was set.",
          "If the listener sets a variable of the condition, add a second variable to the condition that a later step sets.");
    }
    dropIdle(task, "taskListener");
    for (Element listener : Model.extensions(task, "taskListener")) {
      String event = TASK_EVENTS.get(listener.get("event"));
      Implementation code = implementation(listener, task.id() + "-" + listener.get("event"));
      if (event == null || code == null) continue;
      listener.remove();
      addTaskListener(task, event, code).report(report, listener, isForStarter);
    }
  }

  /// Returns the code with the job type that it got.
  private static Implementation addTaskListener(Element task, String event, Implementation code) {
    Element converted = Model.zeebe(task, "taskListeners").add("taskListener");
    Implementation named = name(converted, event, code);
    // Their jobs have the headers of the task, so keys say whose they are.
    long position =
        Model.parentOf(converted).children().stream()
            .filter(each -> each.get("eventType").equals(event))
            .count();
    named.writeHeaders(
        Model.zeebe(task, "taskHeaders"), event + (position > 1 ? position : "") + ".");
    return named;
  }

  private void checkAssignee(Element task) {
    Element assignment = Model.findZeebe(task, "assignmentDefinition");
    if (assignment == null || KNOWN_ASSIGNEE.matcher(assignment.get("assignee")).matches()) return;
    report.review(
        task,
        "The assignee is computed after the 'create' listeners, so getAssignee() in one of them raises an incident.",
        "If a listener needs it, compute the assignee in an input parameter and assign the task to that variable, or use an 'assignment' listener.");
  }

  /// An element may have a job type only once for each event.
  private static Implementation name(Element converted, String event, Implementation code) {
    var taken = new HashSet<String>();
    for (Element other : Model.parentOf(converted).children())
      if (other.get("eventType").equals(event)) taken.add(other.get("type"));
    String type = code.jobType();
    for (int i = 2; taken.contains(type); i++) type = code.jobType() + "-" + i;
    converted.set("eventType", event).set("type", type);
    return new Implementation(type, code.description(), code.headers());
  }

  /// Such as `${true}`: as a job it would hold the instance up for nothing.
  private void dropIdle(Element node, String kind) {
    for (Element listener : Model.extensions(node, kind)) {
      Juel syntax = syntaxOf(listener);
      if (!(syntax instanceof Juel.Bool
          || syntax instanceof Juel.Null
          || syntax instanceof Juel.Numeral)) continue;
      listener.remove();
      report.note(listener, "The listener did nothing, and is removed.", "Nothing.");
    }
  }

  /// Listeners that only set variables need no worker on a plain event, where they become output
  /// mappings.
  ///
  /// @return whether all listeners of the node were such
  private boolean mapAssignments(Element node) {
    if (!node.name().endsWith("Event") || Model.eventDefinition(node) != null) return false;
    if (!Mappings.targets(node, "output").isEmpty()) return false;
    var assignments = new LinkedHashMap<Element, Assignment>();
    List<Element> listeners = Model.extensions(node, "executionListener");
    for (String event : List.of("start", "end")) {
      for (Element listener : listeners) {
        Juel syntax = listener.get("event").equals(event) ? syntaxOf(listener) : null;
        Assignment assignment = syntax == null ? null : Assignment.of(syntax);
        if (assignment != null
            && Feel.isPlainName(assignment.variable())
            && expressions.needsNoJava(listener, assignment.value())
            && !(supports(node, "end") && expressions.needsJavaType(listener, assignment.value())))
          assignments.put(listener, assignment);
      }
    }
    if (assignments.size() < listeners.size()) return false;
    assignments.forEach(
        (listener, assignment) -> {
          expressions.checkType(listener, listener.get("expression"), assignment.value());
          Feel value = expressions.feel(listener, listener.get("expression"), assignment::value);
          mappings.add(node, "output", listener, value.text(), assignment.variable());
          listener.remove();
          report.note(
              listener,
              "The listener only set a variable, and is now an output mapping.",
              "Nothing.");
        });
    return true;
  }

  /// Null if it has no expression, or one that is no JUEL.
  private static @Nullable Juel syntaxOf(Element listener) {
    try {
      return listener.get("expression").isBlank()
          ? null
          : JuelParser.parse(listener.get("expression").strip());
    } catch (UntranslatableException _) {
      return null;
    }
  }

  private @Nullable Implementation implementation(Element listener, String fallback) {
    Implementation code = Implementation.of(listener::get, fallback);
    for (Element script : Model.parts(listener, "script"))
      code =
          Implementation.script(script.get("scriptFormat"), script.text(), script.get("resource"));
    if (code == null) return null;
    if (isForStarter) {
      code.listFields(Model.parts(listener, "field"));
      // The listener may run at another event, but its code expects the original one.
      String flow = listener.get(FLOW);
      code.headers().put("event", flow.isEmpty() ? listener.get("event") : "take");
      code.headers().put("flow", flow);
      return code;
    }
    for (Element field : Model.parts(listener, "field"))
      code.headers().putIfAbsent(field.get("name"), Implementation.valueOf(field));
    return code;
  }
}
