package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.Assignments.Assignment;
import io.skep.adapter.bpmn.feel.quick.QuickGrammar;
import io.skep.adapter.bpmn.feel.quick.QuickMappings;
import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.Json;
import java.util.ArrayList;
import java.util.List;
import org.camunda.feel.syntaxtree.ConstString;
import org.camunda.feel.syntaxtree.ParsedExpression;

/// The expression language of BPMN models. Nothing of it is loaded before the first expression is
/// read.
public final class Feel {
  private Feel() {}

  /// @param text FEEL without the leading `=`
  /// @throws FeelSyntaxException if it cannot be evaluated
  public static Expression parse(String text) throws FeelSyntaxException {
    var quick = QuickGrammar.parse(text);
    return quick != null ? quick : FeelExpression.parse(text);
  }

  /// One expression that gives an object of local variables. A target within a variable leaves
  /// alone what earlier mappings have put there.
  public static Expression inputs(List<Mapping> mappings) {
    Expression inputs = QuickMappings.of(mappings, () -> together(mappings, false));
    for (var mapping : mappings) {
      if (SecretSyntax.hasReference(mapping.source())) return new InputsWithSecrets(inputs);
    }
    return inputs;
  }

  /// One expression that gives an object of variables for the outer scopes. A target within a
  /// variable leaves the rest of it alone; a value that is no object is replaced by one.
  public static Expression outputs(List<Mapping> mappings) {
    return QuickMappings.of(mappings, () -> together(mappings, true));
  }

  static FeelExpression together(List<Mapping> mappings, boolean merging) {
    var assignments = new ArrayList<Assignment>();
    var texts = new ArrayList<String>();
    for (var mapping : mappings) {
      var source = source(mapping);
      assignments.add(new Assignment(mapping.path(), source.expression(), source.text()));
      texts.add(source.text());
    }
    return new FeelExpression(
        new ParsedExpression(
            new Assignments(List.copyOf(assignments), merging, new MappingPlan(mappings)),
            MappingText.of(mappings, texts)));
  }

  private static ParsedExpression source(Mapping mapping) {
    if (mapping.source() instanceof ParsedFeel feel) return feel.syntax();
    var text = mapping.source().text();
    var quoted = new StringBuilder();
    Json.appendQuoted(quoted, text);
    return new ParsedExpression(new ConstString(text), quoted.toString());
  }
}
