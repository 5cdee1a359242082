package io.skep.converter.bpmn;

import io.skep.converter.juel.Feel;
import io.skep.converter.juel.Feel.Binding;
import io.skep.converter.juel.JuelParser;
import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;

/// Multi-instance activities.
final class Loops {
  private final Expressions expressions;
  private final Report report;

  Loops(Expressions expressions, Report report) {
    this.expressions = expressions;
    this.report = report;
  }

  /// Runs before the activity's other settings, which are evaluated within the loop. Skips a loop
  /// that is converted already.
  void convert(Element activity) {
    Element loop = activity.child("multiInstanceLoopCharacteristics");
    if (loop == null || Model.findZeebe(loop, "loopCharacteristics") != null) return;
    String collection = Model.take(loop, "collection");
    String item = Model.take(loop, "elementVariable");
    String cardinality = takeText(loop, "loopCardinality");
    String reference = takeText(loop, "loopDataInputRef");
    if (collection.isEmpty()) collection = reference;
    for (Element input : loop.children("inputDataItem")) {
      if (item.isEmpty()) item = input.get("name");
      input.remove();
    }
    Model.takeExtensions(loop, "failedJobRetryTimeCycle");

    String list = collection.isEmpty() ? "" : collection(loop, collection, !item.isEmpty());
    Feel size = Feel.atom("count(" + list + ")", Feel.Type.NUMBER);
    if (!cardinality.isEmpty()) {
      size = cardinality(loop, cardinality);
      String count = size.within(Binding.ATOM);
      String range =
          list.isEmpty()
              ? "for i in 1..%s return i"
              : "sublist(" + list.replace("%", "%%") + ", 1, %s)";
      list = range.formatted(count);
      // A range from 1 to 0 counts down.
      if (!count.matches("[1-9]\\d*")) list = "if %s = 0 then [] else %s".formatted(count, list);
    } else if (list.isEmpty()) {
      list =
          expressions
              .failing(loop, "", "the loop has neither a collection nor a cardinality")
              .text();
    }
    Element converted = Model.zeebe(loop, "loopCharacteristics").set("inputCollection", "=" + list);
    if (!item.isEmpty() && !collection.isEmpty()) converted.set("inputElement", item);
    expressions.enterLoop(activity, size);

    if (Model.isTrue(loop.get("isSequential"))
        && !Mappings.parameterNames(activity, "input").isEmpty()
        && Model.hasOnItsEdge(activity, "conditional")) {
      report.review(
          activity,
          "In Camunda 7, the conditional boundary event could read the input parameters of the current iteration. Now it reads only variables outside the loop.",
          "If the condition names an input parameter, use the parameter's source instead.");
    }
    for (Element condition : loop.children("completionCondition")) {
      if (condition.text().isEmpty()) condition.remove();
      else condition.setText("=" + expressions.feel(condition, condition.text()).text());
    }
    report.reviewOnce(
        loop,
        "In a multi-instance, loopCounter counts from 1 and the variables nrOf... do not exist. Expressions are converted to allow for that.",
        "Change workers and forms that read them, and pass nrOf... to a called process by name. Code that the Spring Boot starter runs, and clients of /engine-rest, get loopCounter from 0.");
    if (Model.isTrue(loop.get("isSequential")) && !collection.isEmpty()) {
      report.reviewOnce(
          loop,
          "A sequential multi-instance reads its collection once, not again for each item.",
          "Check whether the loop changes its own collection.");
    }
  }

  private String collection(Element loop, String source, boolean hasItem) {
    if (!JuelParser.hasExpression(source)) return expressions.variable(loop, source).text();
    return (hasItem ? expressions.items(loop, source) : expressions.feel(loop, source)).text();
  }

  private Feel cardinality(Element loop, String source) {
    if (source.matches("\\d{1,9}"))
      return Feel.atom("" + Integer.parseInt(source), Feel.Type.NUMBER);
    Feel count = expressions.feel(loop, source);
    // Camunda 7 takes a number or its text, and cuts off a fraction.
    return switch (count.type()) {
      case NUMBER -> count;
      case DOUBLE -> Feel.atom("floor(" + count.text() + ")", Feel.Type.NUMBER);
      default -> Feel.atom("floor(number(string(" + count.text() + ")))", Feel.Type.NUMBER);
    };
  }

  private static String takeText(Element loop, String name) {
    Element child = loop.child(name);
    if (child == null) return "";
    child.remove();
    return child.text();
  }
}
