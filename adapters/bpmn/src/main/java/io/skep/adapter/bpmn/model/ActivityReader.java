package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.Activity;
import io.camunda.zeebe.model.bpmn.instance.FlowNode;
import io.camunda.zeebe.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeCalledElement;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeLoopCharacteristics;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.PassThrough;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import java.util.regex.Pattern;

/// Reads the settings of multi-instance activities and call activities.
record ActivityReader(Expressions expressions) {
  /// A variable or a member of one. `camunda.` describes the instance, and is not a variable.
  private static final Pattern NAME =
      Pattern.compile("=\\s*(?!camunda\\s*\\.)([a-zA-Z_]\\w*)(?:\\s*\\.\\s*[a-zA-Z_]\\w*)*+\\s*");

  /// @param node of the whole; the activity itself follows it
  Element multiInstance(Node node, Activity activity) {
    var loop = (MultiInstanceLoopCharacteristics) activity.getLoopCharacteristics();
    var each = Extensions.first(loop, ZeebeLoopCharacteristics.class);
    // The checks of the library find what is missing and say it in other words.
    return each == null ? new PassThrough(node) : multiInstance(node, loop, each);
  }

  private Element multiInstance(
      Node node, MultiInstanceLoopCharacteristics loop, ZeebeLoopCharacteristics each) {
    var result = each.getOutputElement();
    var completion = loop.getCompletionCondition();
    boolean collects = !isBlank(each.getOutputCollection()) && !isBlank(result);
    var name = collects ? NAME.matcher(result) : null;
    return new MultiInstance(
        node,
        node.index() + 1,
        loop.isSequential(),
        expressions.feel(each.getInputCollection(), each),
        textOf(each.getInputElement()),
        collects ? each.getOutputCollection().strip() : "",
        collects ? expressions.feel(result, each) : null,
        name != null && name.matches() ? name.group(1) : "",
        completion == null ? null : expressions.feel(completion.getTextContent(), completion));
  }

  Element call(Node node, FlowNode activity) {
    var called = Extensions.first(activity, ZeebeCalledElement.class);
    if (called == null || isBlank(called.getProcessId())) return new PassThrough(node);
    return new CallActivity(
        node,
        expressions.textOr(called.getProcessId(), called),
        Bindings.of(called.getBindingType(), called.getVersionTag()),
        called.isPropagateAllParentVariablesEnabled(),
        called.isPropagateAllChildVariablesEnabled(),
        businessId(called));
  }

  private Expression businessId(ZeebeCalledElement called) {
    // An empty attribute has a meaning, but the library treats it like a missing one.
    if (!called.getDomElement().hasAttribute("businessId")) return null;
    String text = called.getAttributeValue("businessId");
    return text == null || text.isEmpty()
        ? StaticText.string("")
        : expressions.textOr(text, called);
  }

  private static String textOf(String text) {
    return text == null ? "" : text.strip();
  }

  private static boolean isBlank(String text) {
    return text == null || text.isBlank();
  }
}
