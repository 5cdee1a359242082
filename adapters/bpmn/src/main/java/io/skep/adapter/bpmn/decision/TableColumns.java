package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.model.Problems;
import java.util.List;
import org.camunda.bpm.model.dmn.instance.DecisionTable;
import org.camunda.bpm.model.dmn.instance.DrgElement;
import org.camunda.bpm.model.dmn.instance.Input;
import org.camunda.bpm.model.dmn.instance.InputExpression;
import org.camunda.bpm.model.dmn.instance.Output;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/// Names the columns of a decision table that lack what they need.
final class TableColumns {
  private TableColumns() {}

  /// Adds a problem for each such column, and returns whether there was one.
  static boolean check(DecisionTable table, Problems problems) {
    boolean found = false;
    List<Input> inputs = List.copyOf(table.getInputs());
    for (int i = 0; i < inputs.size(); i++) {
      InputExpression expression = inputs.get(i).getInputExpression();
      if (expression != null && !expression.getTextContent().isBlank()) continue;
      found = true;
      problems.add(
          inputs.get(i),
          "Input column %d of '%s' must have an expression, such as the name of a variable"
              .formatted(i + 1, ownerOf(table)));
    }
    List<Output> outputs = List.copyOf(table.getOutputs());
    for (int i = 0; i < outputs.size() && outputs.size() > 1; i++) {
      if (outputs.get(i).getName() != null) continue;
      found = true;
      problems.add(outputs.get(i), unnamedOutput(i + 1, ownerOf(table)));
    }
    return found;
  }

  /// @param column from 1
  static String unnamedOutput(int column, String ownerId) {
    return "Output column %d of '%s' must have a name, since the table has several"
        .formatted(column, ownerId);
  }

  /// The id of the decision or knowledge model.
  private static String ownerOf(ModelElementInstance element) {
    return element instanceof DrgElement owner
        ? owner.getId()
        : ownerOf(element.getParentElement());
  }
}
