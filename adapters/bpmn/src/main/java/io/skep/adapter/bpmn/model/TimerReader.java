package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.CatchEvent;
import io.camunda.zeebe.model.bpmn.instance.TimerEventDefinition;
import io.skep.adapter.bpmn.feel.syntax.JavaSyntaxHints;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition.Kind;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.timer.FormerTimerSchedule;
import io.skep.domain.engine.process.timer.TimerSchedule;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.Json;
import java.time.DateTimeException;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/// Reads the timer of an event. Times that are no expressions are tried at once.
final class TimerReader {
  private final Expressions expressions;
  private final Problems problems;

  TimerReader(Expressions expressions, Problems problems) {
    this.expressions = expressions;
    this.problems = problems;
  }

  /// The timer; nonsense if a problem was reported, by this or by the checks before.
  TimerDefinition read(CatchEvent event) {
    for (var definition : event.getChildElementsByType(TimerEventDefinition.class)) {
      if (definition.getTimeDuration() != null)
        return read(event, definition, Kind.DURATION, definition.getTimeDuration());
      if (definition.getTimeDate() != null)
        return read(event, definition, Kind.DATE, definition.getTimeDate());
      if (definition.getTimeCycle() != null)
        return read(event, definition, Kind.CYCLE, definition.getTimeCycle());
    }
    return new TimerDefinition(Kind.DURATION, StaticText.string(""));
  }

  /// The timer of a process's start event, which has to be known before there is any instance.
  TimerDefinition readKnown(CatchEvent event) {
    var timer = read(event);
    if (timer.kind() == Kind.DURATION) {
      problems.add(
          event,
          "Expected the timer that starts a process to have a date or a cycle, but it has a duration");
      return timer;
    }
    if (timer.expression() instanceof StaticText) return timer;
    String earlier = problemAtStart(timer, new NoVariables(false));
    String standard = problemAtStart(timer, new NoVariables(true));
    if (earlier != null && standard != null) problems.add(event, standard);
    else if (earlier != null) problems.addUnderRules(false, event, earlier);
    else if (standard != null) problems.addUnderRules(true, event, standard);
    return timer;
  }

  /// `null` if there is none.
  private static String problemAtStart(TimerDefinition timer, NoVariables constants) {
    var evaluation = timer.expression().evaluate(constants);
    var problem =
        evaluation instanceof Evaluation.Value value && value.json()[0] == '"'
            ? problemOf(Json.unquote(value.json()), timer.expression().text(), timer.kind())
            : "Expected a %s that needs no variables".formatted(word(timer.kind()));
    return problem == null
        ? null
        : "Invalid timer %s expression '%s' (%s)"
            .formatted(word(timer.kind()), timer.expression().text(), problem);
  }

  private TimerDefinition read(
      CatchEvent event, TimerEventDefinition definition, Kind kind, ModelElementInstance time) {
    var text = time.getTextContent();
    Expression expression =
        text.startsWith("=") ? expressions.feel(text, definition) : StaticText.of(text);
    if (expression instanceof StaticText fixed && !text.startsWith("=")) {
      var problem = problemOf(fixed, kind);
      if (problem != null) {
        String hint = text.contains("${") ? ". Write '=" + JavaSyntaxHints.asFeel(text) + "'" : "";
        Problems found =
            FormerTimerSchedule.isValid(kind, text) ? problems.sinceLogic2() : problems;
        found.add(event, "Invalid timer %s expression (%s)%s".formatted(word(kind), problem, hint));
      }
    }
    return new TimerDefinition(kind, expression);
  }

  private static String problemOf(StaticText time, Kind kind) {
    Evaluation.Value value = time.evaluate(null);
    return value.type() == ValueType.NUMBER
        ? Incidents.describe(time, value, kind.types())
        : problemOf(time.text(), time.text(), kind);
  }

  /// @param expression what gives the time
  private static String problemOf(String time, String expression, Kind kind) {
    try {
      switch (kind) {
        case DURATION -> TimerSchedule.after(0, time);
        case DATE -> TimerSchedule.at(time);
        case CYCLE -> TimerSchedule.cycle(0, time);
      }
      return null;
    } catch (DateTimeException e) {
      return kind.wrongFormat(time, expression, e.getMessage());
    }
  }

  private static String word(Kind kind) {
    return switch (kind) {
      case DURATION -> "duration";
      case DATE -> "date";
      case CYCLE -> "cycle";
    };
  }
}
