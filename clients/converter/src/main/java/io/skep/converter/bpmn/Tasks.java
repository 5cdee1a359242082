package io.skep.converter.bpmn;

import io.skep.converter.juel.Feel;
import io.skep.converter.juel.Juel;
import io.skep.converter.juel.JuelParser;
import io.skep.converter.juel.UntranslatableException;
import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/// Tasks and events that do work: external tasks, delegates, expressions, connectors and scripts.
final class Tasks {
  /// Takes the result of a script that is there for its mappings; it stays local.
  private static final String UNUSED = Mappings.LOCAL + "unusedResult";

  private static final Map<String, Feel> RESPONSE =
      Map.of(
          "response", Feel.any("response.body"),
          "statusCode", Feel.atom("response.status", Feel.Type.NUMBER),
          "headers", Feel.any("response.headers"));

  /// What a task has become.
  enum Work {
    EXTERNAL,
    /// A job for code that ran in the engine.
    DELEGATED,
    /// An expression, or nothing.
    INTERNAL,
    /// The model does not say what does the work.
    MISSING
  }

  private final Model model;
  private final Expressions expressions;
  private final Mappings mappings;
  private final boolean isForStarter;
  private final Report report;

  Tasks(
      Model model,
      Expressions expressions,
      Mappings mappings,
      boolean isForStarter,
      Report report) {
    this.model = model;
    this.expressions = expressions;
    this.mappings = mappings;
    this.isForStarter = isForStarter;
    this.report = report;
  }

  /// @param settings the node itself, or its message definition
  Work convert(Element node, Element settings) {
    String type = Model.take(settings, "type");
    String topic = Model.take(settings, "topic");
    String result = resultVariable(settings);
    var code = Implementation.of(name -> Model.take(settings, name), node.id());
    List<Element> connectors = Model.takeExtensions(settings, "connector");
    if (type.equalsIgnoreCase("external") && !topic.isEmpty()) {
      external(node, settings, topic);
      return Work.EXTERNAL;
    }
    if (!type.isEmpty() && !type.equalsIgnoreCase("external")) {
      code = new Implementation(type, "The task of the type " + Report.quote(type), Map.of());
    } else if (!connectors.isEmpty()) {
      connector(node, connectors.getFirst());
      return Work.DELEGATED;
    }
    if (code == null) return Work.MISSING;
    String expression = code.headers().get("expression");
    if (expression != null && node.is("serviceTask") && inline(node, expression, result))
      return Work.INTERNAL;
    List<Element> fields = Model.takeExtensions(settings, "field");
    if (isForStarter && code.isApplicationCode()) {
      code.listFields(fields);
      fields = List.of();
    }
    job(node, code, result);
    for (Element field : fields) {
      String value = Implementation.valueOf(field);
      if (Implementation.isExpression(field))
        mappings.add(
            node, "input", field, expressions.feel(field, value).text(), field.get("name"));
      else Implementation.addHeader(Model.zeebe(node, "taskHeaders"), field.get("name"), value);
    }
    return Work.DELEGATED;
  }

  /// For a task that does not say what does its work.
  void placeholder(Element task) {
    Model.zeebe(task, "taskDefinition").set("type", task.id());
    report.handwork(
        task,
        "The task has no implementation, and is now a job of the type '%s'.".formatted(task.id()),
        "Write a worker for that type, or make it an undefined task.");
  }

  Work convertScript(Element task) {
    String language = task.take("scriptFormat").strip();
    String resource = Model.take(task, "resource");
    String result = resultVariable(task);
    Element script = task.child("script");
    String source = script == null ? "" : script.text();
    if (script != null) script.remove();
    if (source.isEmpty() && resource.isEmpty()) return Work.MISSING;
    String lower = language.toLowerCase(Locale.ROOT);
    if (resource.isEmpty() && lower.equals("feel")) {
      evaluate(task, expressions.script(task, language, source, "").text(), result);
      return Work.INTERNAL;
    }
    boolean isJuel = lower.isEmpty() || lower.equals("juel");
    if (resource.isEmpty() && isJuel && inline(task, source, result)) return Work.INTERNAL;
    job(task, Implementation.script(isJuel ? "juel" : language, source, resource), result);
    return Work.DELEGATED;
  }

  /// Mappings of undefined and manual tasks have no effect here; those of script tasks do.
  void convertPlain(Element task) {
    if (!Mappings.hasOutputParameters(task)) return;
    report.note(
        task,
        "The task is now a script task, so that its output parameters take effect.",
        "Nothing.");
    evaluate(task, "null", "");
  }

  static String resultVariable(Element settings) {
    String former = Model.take(settings, "resultVariableName");
    String name = Model.take(settings, "resultVariable");
    return name.isEmpty() ? former : name;
  }

  private void external(Element node, Element settings, String topic) {
    Model.zeebe(node, "taskDefinition").set("type", expressions.attribute(node, topic));
    report.reviewOnce(
        node,
        "Topics of external tasks are job types now. Their workers need a new address or a new client.",
        "Enable /engine-rest on the gateway and point the workers at it, or change them to use a Camunda 8 client.");
    // Workers could fetch these with the task.
    for (Element properties : Model.extensions(node, "properties"))
      for (Element each : properties.children())
        Implementation.addHeader(
            Model.zeebe(node, "taskHeaders"), each.get("name"), each.get("value"));
    for (Element rule : Model.takeExtensions(node, "errorEventDefinition")) reportErrorRule(rule);
    priority(node, Model.take(settings, "taskPriority"));
  }

  /// The engine evaluates nothing when a job fails, so only the worker can apply such a rule.
  private void reportErrorRule(Element rule) {
    String code = Report.quote(model.codeOf(rule, "error"));
    report.handwork(
        rule,
        "Camunda 7 threw the error %s if %s was true when a worker completed the task or reported a failure. Skep does not evaluate that expression."
            .formatted(code, Report.quote(rule.get("expression"))),
        "Check the condition in the worker. If it is true, throw a BPMN error with the code %s and the same variables and error message, instead of completing or failing the task."
            .formatted(code));
  }

  /// @param priority empty for none
  void priority(Element element, String priority) {
    if (priority.isEmpty()) return;
    String value = expressions.attribute(element, priority);
    if (value.matches("[-+]?\\d{1,18}")) {
      long given = Long.parseLong(value);
      value = String.valueOf(Math.clamp(given, Integer.MIN_VALUE, Integer.MAX_VALUE));
      if (given != (int) given)
        report.review(
            element,
            "The priority %d has more than 32 bits, and is now %s.".formatted(given, value),
            "Check its order among the others.");
    }
    Model.zeebe(element, "jobPriorityDefinition").set("priority", value);
  }

  private void job(Element node, Implementation code, String result) {
    Model.zeebe(node, "taskDefinition").set("type", code.jobType());
    code.writeHeaders(Model.zeebe(node, "taskHeaders"), "");
    Implementation.addHeader(Model.zeebe(node, "taskHeaders"), "resultVariable", result);
    code.report(report, node, isForStarter);
  }

  /// Makes a script task of an expression that only computes or sets a variable.
  private boolean inline(Element task, String source, String result) {
    Juel syntax;
    try {
      syntax = JuelParser.parse(source);
    } catch (UntranslatableException _) {
      return false;
    }
    String target = result;
    Assignment assignment = result.isEmpty() ? Assignment.of(syntax) : null;
    if (assignment != null) {
      target = assignment.variable();
      syntax = assignment.value();
    }
    // A call or property whose value is not assigned exists for its side effect.
    boolean isForEffect = syntax instanceof Juel.Method || syntax instanceof Juel.Member;
    if ((target.isEmpty() && isForEffect) || !expressions.needsNoJava(task, syntax)) return false;
    if (!target.isEmpty() && expressions.needsJavaType(task, syntax)) return false;
    if (!target.isEmpty()) expressions.checkType(task, source, syntax);
    Juel value = syntax;
    expressions.forgetRead();
    String feel = expressions.feel(task, source, () -> value).text();
    if (task.is("serviceTask") && !expressions.read().isEmpty()) {
      report.review(
          task,
          "The expression %s is now FEEL, which needs no worker.".formatted(Report.quote(source)),
          "If one of %s is a bean, make it a service task again.".formatted(expressions.read()));
    }
    evaluate(task, feel, target);
    return true;
  }

  private void evaluate(Element task, String feel, String result) {
    task.take("implementation");
    task.take("operationRef");
    if (result.isEmpty() && !Mappings.hasOutputParameters(task)) {
      task.rename("task");
      return;
    }
    task.rename("scriptTask");
    Model.zeebe(task, "script")
        .set("expression", "=" + feel)
        .set("resultVariable", result.isEmpty() ? UNUSED : result);
  }

  private void connector(Element node, Element connector) {
    String id =
        Model.parts(connector, "connectorId").stream().map(Element::text).findFirst().orElse("");
    boolean isHttp = id.equals("http-connector");
    var results = new StringJoiner(", ", "={", "}").setEmptyValue("");
    for (Element group : Model.parts(connector, "inputOutput")) {
      for (Element input : Model.parts(group, "inputParameter")) {
        if (isHttp && input.get("name").equals("payload")) input.set("name", "body");
        mappings.convert(node, "input", input);
      }
      for (Element output : Model.parts(group, "outputParameter")) {
        if (!isHttp) {
          mappings.convert(node, "output", output);
          continue;
        }
        String value = expressions.with(RESPONSE, () -> mappings.valueOf(output));
        results.add(Feel.quote(output.get("name")) + ": " + value);
      }
    }
    if (!isHttp) {
      String type = id.isEmpty() ? node.id() : id;
      job(node, new Implementation(type, "The connector " + Report.quote(id), Map.of()), "");
      return;
    }
    Model.zeebe(node, "taskDefinition").set("type", "io.camunda:http-json:1");
    Model.zeebe(node, "ioMapping")
        .add("input")
        .moveBehind(List.of("input"))
        .set("source", "noAuth")
        .set("target", "authentication.type");
    Implementation.addHeader(
        Model.zeebe(node, "taskHeaders"), "resultExpression", results.toString());
    report.review(
        connector,
        "The http-connector is now the REST connector, which fails on a status of 400 or higher, parses JSON responses, and does not expose process variables to its resultExpression.",
        "Enable connectors and allow the host. Set an errorExpression if the process handles such a status.");
  }
}
