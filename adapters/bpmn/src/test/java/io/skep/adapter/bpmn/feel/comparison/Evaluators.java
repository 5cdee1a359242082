package io.skep.adapter.bpmn.feel.comparison;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.adapter.bpmn.feel.ContextEntries;
import io.skep.adapter.bpmn.feel.EmbeddedFeel;
import io.skep.adapter.bpmn.feel.EmbeddedFeel.EvaluationException;
import io.skep.adapter.bpmn.feel.Scope;
import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.chrono.ChronoPeriod;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.camunda.feel.FeelEngine;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValTime;
import org.kie.dmn.feel.FEEL;
import org.kie.dmn.feel.lang.impl.FEELBuilder;
import org.kie.dmn.feel.lang.impl.FEELImpl;
import scala.Product;
import scala.collection.immutable.Map$;
import scala.jdk.javaapi.CollectionConverters;

/// Evaluates a [Term] with Skep and with Apache KIE. The results are Java values that are equal if
/// FEEL's values are. A table cell gives whether its input matches.
final class Evaluators {
  /// Skep's result of an evaluation that raises an incident.
  static final String FAILED = "(failed)";

  static final String CELL = " :: ";
  private static final String INPUT = FeelEngine.UnaryTests$.MODULE$.defaultInputVariable();
  private static final FEEL KIE = FEELBuilder.builder().build();
  private static final Map<String, Object> VARIABLES = variables();

  private Evaluators() {}

  static Object skep(Term term) {
    String[] parts = term.text().split(CELL, 2);
    var feel = new EmbeddedFeel(Scope.of(Terms.VARIABLES));
    try {
      ParsedExpression expression = EmbeddedFeel.parse(parts[0], parts[0]);
      ParsedExpression tests =
          parts.length == 1 ? null : EmbeddedFeel.parseUnaryTests(parts[1], parts[1]);
      return feel.run(() -> evaluate(feel, expression, tests));
    } catch (FeelSyntaxException e) {
      return e.getMessage();
    }
  }

  private static Object evaluate(
      EmbeddedFeel feel, ParsedExpression expression, ParsedExpression tests) {
    try {
      Val value = feel.evaluate(expression, Map$.MODULE$.empty());
      if (tests == null) return normal(value);
      var input = new scala.collection.immutable.Map.Map1<String, Object>(INPUT, value);
      return feel.evaluate(tests, input) instanceof ValBoolean result && result.value();
    } catch (EvaluationException _) {
      return FAILED;
    }
  }

  static Object kie(Term term) {
    String[] parts = term.text().split(CELL, 2);
    try {
      Object value = KIE.evaluate(parts[0], VARIABLES);
      if (parts.length == 1) return normal(value);
      var context = ((FEELImpl) KIE).newEvaluationContext(List.of(), VARIABLES);
      context.setValue("?", value);
      return KIE.evaluateUnaryTests(parts[1]).stream()
          .anyMatch(test -> Boolean.TRUE.equals(test.apply(context, value)));
    } catch (RuntimeException _) {
      return parts.length == 1 ? null : false;
    }
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> variables() {
    try {
      var json = new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
      return (Map<String, Object>) normal(json.readValue(Terms.VARIABLES, Map.class));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Object normal(Object value) {
    return switch (value) {
      case null -> null;
      case ValNull$ _ -> null;
      case ValNumber number -> normal(number.value().bigDecimal());
      case ValTime time -> time.value().toOffsetTime();
      case ValList list -> normal(CollectionConverters.asJava(list.itemsAsSeq()));
      case ValContext context -> {
        var entries = new TreeMap<String, Object>();
        ContextEntries.forEach(
            context.context(),
            (name, entry) -> entries.put(name, normal(EmbeddedFeel.values().toVal(entry))));
        yield entries;
      }
      // The other values wrap a Java value.
      case Val other -> normal(((Product) other).productElement(0));
      case Number number -> new BigDecimal(number.toString()).stripTrailingZeros();
      case OffsetDateTime dateTime -> dateTime.toZonedDateTime();
      case ChronoPeriod period ->
          Period.of((int) period.get(ChronoUnit.YEARS), (int) period.get(ChronoUnit.MONTHS), 0)
              .normalized();
      case List<?> list -> new ArrayList<>(list.stream().map(Evaluators::normal).toList());
      case Map<?, ?> map -> {
        var entries = new TreeMap<String, Object>();
        map.forEach((name, entry) -> entries.put((String) name, normal(entry)));
        yield entries;
      }
      default -> value;
    };
  }
}
