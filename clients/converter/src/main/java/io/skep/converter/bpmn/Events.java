package io.skep.converter.bpmn;

import io.skep.converter.ConversionOptions;
import io.skep.converter.juel.Feel;
import io.skep.converter.juel.JuelParser;
import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Messages, signals, errors, escalations and conditions.
final class Events {
  private final Model model;
  private final ConversionOptions options;
  private final Expressions expressions;
  private final Calls calls;
  private final Report report;
  private final Set<String> keyed = new HashSet<>();

  Events(
      Model model, ConversionOptions options, Expressions expressions, Calls calls, Report report) {
    this.model = model;
    this.options = options;
    this.expressions = expressions;
    this.calls = calls;
    this.report = report;
  }

  /// The names of the messages that have got a correlation key.
  Set<String> keyed() {
    return Set.copyOf(keyed);
  }

  static boolean isThrowing(Element event) {
    return event.is("endEvent") || event.is("intermediateThrowEvent");
  }

  /// Translates the names of messages and signals. Runs last, because options use the original
  /// names.
  void convertNames() {
    for (Element each : model.definitions().children()) {
      if (each.is("error")) Model.take(each, "errorMessage");
      if (!each.is("message") && !each.is("signal")) continue;
      if (!each.get("name").isEmpty())
        each.set("name", expressions.attribute(each, each.get("name")));
    }
  }

  /// @param holder a receive task, or the message definition of an event that catches
  void receive(Element node, Element holder) {
    Element message = model.find(holder.get("messageRef"));
    if (message == null) {
      message = model.addRootElement("message", node.id() + "_message").set("name", node.id());
      holder.set("messageRef", message.id());
      report.review(
          node,
          "The element named no message, and now waits for the message '%s'.".formatted(node.id()),
          "Publish that message where the execution was signaled.");
    }
    if (message.get("name").isBlank()) message.set("name", message.id());
    boolean startsProcess = node.is("startEvent") && Model.parentOf(node).is("process");
    if (startsProcess || Model.findZeebe(message, "subscription") != null) return;
    keyed.add(message.get("name"));
    String key = options.correlationKeyOf(message.get("name"));
    Model.zeebe(message, "subscription").set("correlationKey", "=" + key);
    if (key.equals(ConversionOptions.BUSINESS_ID_OR_KEY)) {
      report.review(
          node,
          "The message %s is correlated by the instance's business id, or by its key if it has none."
              .formatted(Report.quote(message.get("name"))),
          "Publish the message with that correlation key. If senders correlated by a variable, name it with --message-key.");
    }
  }

  void convertSignal(Element event, Element definition) {
    List<Element> payload = Model.takeExtensions(definition, "in");
    calls.mapPayload(event, payload);
    for (Element each : payload) {
      if (!Calls.isAll(each) && each.get("businessKey").isEmpty()) continue;
      report.handwork(
          each,
          "A signal carries neither all variables nor a business key, only those of its input mappings.",
          "Add an input mapping for each variable that receivers need.");
    }
  }

  /// @param kind `error` or `escalation`
  void convertCoded(Element event, Element definition, String kind) {
    String reference = definition.get(kind + "Ref");
    Element coded = model.find(reference);
    if (coded == null && !reference.isEmpty() && kind.equals("error")) {
      // Camunda 7 takes a reference that leads nowhere for the code.
      coded = model.addRootElement(kind, event.id() + "_error").set("errorCode", reference);
      definition.set("errorRef", coded.id());
    }
    String code = coded == null ? "" : coded.get(kind + "Code");
    if (isThrowing(event)) {
      if (coded != null) convertErrorMessage(event, coded);
      if (kind.equals("error") && !isCaught(event, code)) {
        report.review(
            event,
            "No enclosing scope catches the error %s. If no parent process does either, it now raises an incident; in Camunda 7 the path just ended."
                .formatted(Report.quote(code)),
            "Catch it, or use a plain end event.");
      }
      return;
    }
    if (code.isEmpty()) definition.take(kind + "Ref");
    if (code.matches("([a-z]\\w*\\.)+[A-Z]\\w*")) {
      report.review(
          event,
          "The event caught exceptions of the class %s. Now it needs a BPMN error with that code, and its code variable gets the class name."
              .formatted(code),
          "Nothing, if the Spring Boot starter runs the failing task and that task is in this process. Otherwise, throw a BPMN error with that code from the worker.");
    }
    String variable = Model.take(definition, kind + "CodeVariable");
    if (!variable.isEmpty()) Model.addProperty(event, "skep.codeVariable", variable);
    String messageVariable = Model.take(definition, "errorMessageVariable");
    if (!messageVariable.isEmpty())
      Model.addProperty(event, "skep.messageVariable", messageVariable);
  }

  /// Several events can throw one error, so its attribute stays until [#convertNames].
  private void convertErrorMessage(Element event, Element error) {
    for (String namespace : Model.SOURCES) {
      String message = error.get(namespace, "errorMessage");
      if (message.isBlank()) continue;
      String value = expressions.attribute(event, message);
      if (value.startsWith("=")) value = "=string(" + value.substring(1) + ")";
      Model.addProperty(event, "skep.errorMessage", value);
    }
  }

  /// By an event on the edge or in an event sub-process of a scope around it.
  private boolean isCaught(Element thrower, String code) {
    for (Element definition : Model.processOf(thrower).tree()) {
      Element catcher = definition.parent();
      if (!definition.is("errorEventDefinition") || catcher == null) continue;
      if (!catcher.is("boundaryEvent") && !catcher.is("startEvent")) continue;
      String caught = model.codeOf(definition, "error");
      if (!caught.isEmpty() && !caught.equals(code)) continue;
      String scope =
          catcher.is("startEvent")
              ? Model.parentOf(Model.parentOf(catcher)).id()
              : catcher.get("attachedToRef");
      for (Element at = thrower; at != null; at = at.parent())
        if (at.id().equals(scope)) return true;
    }
    return false;
  }

  void convertConditional(Element definition) {
    for (Element condition : definition.children("condition")) {
      report.review(
          condition,
          "If the condition %s fails or gives no boolean, it counts as false and raises no incident. Camunda 7 did the same for an unknown variable or property. Otherwise it threw an exception, which rolled back the step that had set the variables."
              .formatted(Report.quote(condition.text().strip())),
          "Check that it names only variables and no beans, and that it gives true or false for all their values. Compare a variable that may be null or a string with true, as in ${done == true}.");
      convertCondition(condition);
    }
    String variable = Model.take(definition, "variableName");
    List<String> events =
        Arrays.asList(Model.take(definition, "variableEvents").split("\\s*,\\s*"));
    List<String> kept = events.stream().filter(each -> each.matches("create|update")).toList();
    if (!kept.isEmpty())
      Model.zeebe(definition, "conditionalFilter").set("variableEvents", String.join(",", kept));
    Element event = Model.parentOf(definition);
    if (event.get("cancelActivity").equals("false")
        || event.get("isInterrupting").equals("false")) {
      report.review(
          event,
          "In Camunda 7, the event occurred each time any variable was set while the condition was true. Now it occurs only when a variable that the condition names gets a new value.",
          "If it has to occur more often, name a counter in the condition, and increment it.");
    }
    if (!variable.isEmpty() || events.contains("delete")) {
      report.review(
          definition,
          "The condition is evaluated when any variable that it names is created or updated, not for %s."
              .formatted(variable.isEmpty() ? "deletions" : Report.quote(variable) + " alone"),
          "Check that it names the variable to watch, and no other that changes.");
    }
  }

  /// Converts the condition of an event or a sequence flow.
  void convertCondition(Element condition) {
    String language = condition.take("language").strip();
    String resource = Model.take(condition, "resource");
    String source = condition.text();
    // Exports name the language by its specification.
    if (language.matches("(?i).*/feel/.*")) language = "feel";
    else if (language.contains("/") && JuelParser.hasExpression(source)) language = "";
    Feel feel;
    if (language.isEmpty() && resource.isEmpty() && !JuelParser.hasExpression(source)) {
      feel = expressions.failing(condition, source, "it is plain text, not a condition");
    } else {
      feel = expressions.script(condition, language, source, resource);
    }
    condition.setText("=" + feel.text());
  }
}
