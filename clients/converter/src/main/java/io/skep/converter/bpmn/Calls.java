package io.skep.converter.bpmn;

import io.skep.converter.juel.Feel;
import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.ArrayList;
import java.util.List;

/// Call activities.
final class Calls {
  private final Expressions expressions;
  private final Mappings mappings;
  private final Report report;

  Calls(Expressions expressions, Mappings mappings, Report report) {
    this.expressions = expressions;
    this.mappings = mappings;
    this.report = report;
  }

  void convert(Element call) {
    String process = call.take("calledElement").strip();
    Element called = Model.zeebe(call, "calledElement");
    if (process.isEmpty()) {
      String source = Model.take(call, "caseRef");
      String reason = source.isEmpty() ? "no process is named" : "it calls a CMMN case";
      called.set("processId", "=" + expressions.failing(call, source, reason).text());
    } else {
      called.set("processId", expressions.attribute(call, process));
    }
    bind(call, "calledElement", called);

    List<Element> ins = new ArrayList<>();
    String businessKey = "";
    for (Element in : Model.takeExtensions(call, "in")) {
      if (in.get("businessKey").isBlank()) ins.add(in);
      else businessKey = expressions.attribute(in, in.get("businessKey").strip());
    }
    // Without the attribute the called instance has that of its caller.
    if (!businessKey.equals("=camunda.processInstance.businessId"))
      called.set("businessId", businessKey);

    List<Element> outs = Model.takeExtensions(call, "out");
    boolean allIn = ins.stream().anyMatch(Calls::isAll);
    boolean allOut = outs.stream().anyMatch(Calls::isAll);
    called.set("propagateAllParentVariables", String.valueOf(allIn));
    called.set("propagateAllChildVariables", String.valueOf(allOut));
    map(call, "input", ins, allIn);
    map(call, "output", outs, allOut);
    if (allOut) checkAllOut(call);
    if (!outs.isEmpty()
        && (Model.hasOnItsEdge(call, "error") || Model.hasOnItsEdge(call, "escalation"))) {
      report.handwork(
          call,
          "In Camunda 7, variables were also returned on an error or an escalation. Now they are returned only when the called process completes.",
          "If the path after the boundary event needs them, let the called process complete, and branch on a variable.");
    }
    for (Element out : outs) {
      if (!Model.isTrue(out.get("local"))) continue;
      report.review(
          out,
          "A variable that was returned as a local variable is now propagated to the parent scopes of the call activity.",
          "Check that it overwrites nothing there.");
    }
  }

  /// Converts the binding of a process, a decision or a form.
  ///
  /// @param prefix of the attributes, such as `decisionRef`
  void bind(Element node, String prefix, Element reference) {
    String binding = Model.take(node, prefix + "Binding");
    String version = Model.take(node, prefix + "Version");
    String tag = Model.take(node, prefix + "VersionTag");
    switch (binding) {
      case "deployment" -> reference.set("bindingType", binding);
      case "versionTag" ->
          reference.set("bindingType", binding).set("versionTag", expressions.attribute(node, tag));
      case "version" ->
          report.handwork(
              node,
              "It was bound to the version %s, and now uses the latest."
                  .formatted(Report.quote(version)),
              "Give that version a tag, and bind to the tag.");
      default -> {}
    }
    String tenant = Model.take(node, prefix + "TenantId");
    if (!tenant.isEmpty()) {
      report.review(
          node,
          "It named the tenant %s, and now uses the tenant of its instance."
              .formatted(Report.quote(tenant)),
          "Deploy what it calls to each tenant that needs it.");
    }
  }

  /// Converts `in` or `out` elements that name one variable each.
  ///
  /// @param isAll whether all variables go that way besides
  void map(Element node, String direction, List<Element> elements, boolean isAll) {
    var changed = new ArrayList<String>();
    for (Element each : elements) {
      String target = each.get("target").strip();
      String source = each.get("source").strip();
      String expression = each.get("sourceExpression");
      if (target.isEmpty() || (isAll && source.equals(target))) continue;
      expressions.forgetRead();
      Feel value =
          source.isEmpty()
              ? expressions.feel(each, expression)
              : expressions.variable(each, source);
      mappings.checkOrder(each, expressions.read(), changed);
      mappings.add(node, direction, each, value.text(), target);
      if (!value.text().equals(target)) changed.add(target);
    }
  }

  private void checkAllOut(Element call) {
    if (!Mappings.targets(call, "output").isEmpty() || Mappings.hasOutputParameters(call)) {
      report.handwork(
          call,
          "In Camunda 7, all variables were returned in addition to the mapped ones. Now only the output mappings are returned.",
          "Add an output mapping for each variable that the process needs.");
    } else if (!Mappings.targets(call, "input").isEmpty()) {
      report.review(
          call,
          "All variables are returned, but changes to %s stay in the call activity, because its input mappings make them local."
              .formatted(Mappings.targets(call, "input")),
          "If the called process changes them, map out each variable that the process needs.");
    }
  }

  /// With `local`, all are those of the input parameters, which go in anyway.
  static boolean isAll(Element mapping) {
    return mapping.get("variables").equals("all")
        && !(mapping.is("in") && Model.isTrue(mapping.get("local")));
  }
}
