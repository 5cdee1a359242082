package io.skep.adapter.bpmn.decision;

import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.camunda.bpm.model.dmn.HitPolicy;
import org.camunda.bpm.model.dmn.instance.DecisionTable;
import org.camunda.bpm.model.dmn.instance.DrgElement;
import org.camunda.bpm.model.dmn.instance.Input;
import org.camunda.bpm.model.dmn.instance.InputExpression;
import org.camunda.bpm.model.dmn.instance.Output;
import org.camunda.bpm.model.dmn.instance.Rule;
import org.camunda.bpm.model.dmn.instance.Text;
import org.camunda.bpm.model.dmn.instance.UnaryTests;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;

/// A decision table as its author sees it, for the checks. Rows are counted from 0.
///
/// @param name of its decision or knowledge model
record WrittenTable(
    DecisionTable xml, String name, List<Rule> rows, List<Column> inputs, List<Column> outputs) {

  /// @param title quoted, or the number of a column that has no title
  /// @param expression `null` for an output column
  /// @param typeRef without a prefix; empty if it declares none
  /// @param allowed the values that it declares; `null` if it declares none
  /// @param cells one for each row. Those with the same text are the same object
  /// @param entries the XML of the cells
  record Column(
      ModelElementInstance xml,
      String title,
      @Nullable WrittenCell expression,
      String typeRef,
      @Nullable WrittenCell allowed,
      List<WrittenCell> cells,
      List<ModelElementInstance> entries) {}

  /// Returns `null` if a row has more or fewer cells than the table has columns.
  static @Nullable WrittenTable of(DrgElement owner, DecisionTable xml, EscapedNames names) {
    var inputs = new ArrayList<Column>();
    for (Input input : xml.getInputs()) {
      InputExpression expression = input.getInputExpression();
      String text = expression == null ? "" : textOf(expression);
      inputs.add(
          new Column(
              input,
              title(input.getLabel(), text, inputs.size()),
              WrittenCell.expression(text, names),
              typeOf(expression == null ? null : expression.getTypeRef()),
              allowed(input.getInputValues(), names),
              new ArrayList<>(),
              new ArrayList<>()));
    }
    var outputs = new ArrayList<Column>();
    for (Output output : xml.getOutputs())
      outputs.add(
          new Column(
              output,
              title(output.getLabel(), output.getName(), inputs.size() + outputs.size()),
              null,
              typeOf(output.getTypeRef()),
              allowed(output.getOutputValues(), names),
              new ArrayList<>(),
              new ArrayList<>()));

    List<Rule> rows = List.copyOf(xml.getRules());
    for (Rule row : rows)
      if (!add(List.copyOf(row.getInputEntries()), inputs)
          || !add(List.copyOf(row.getOutputEntries()), outputs)) return null;
    for (Column column : inputs) parse(column, names);
    for (Column column : outputs) parse(column, names);
    String name = isBlank(owner.getName()) ? idOf(owner) : owner.getName();
    return new WrittenTable(xml, shown(name), rows, inputs, outputs);
  }

  private static boolean add(List<? extends ModelElementInstance> entries, List<Column> columns) {
    if (entries.size() != columns.size()) return false;
    for (int i = 0; i < entries.size(); i++) columns.get(i).entries.add(entries.get(i));
    return true;
  }

  private static void parse(Column column, EscapedNames names) {
    var byText = new HashMap<String, WrittenCell>();
    for (ModelElementInstance entry : column.entries)
      column.cells.add(
          byText.computeIfAbsent(
              textOf(entry),
              text ->
                  column.expression == null
                      ? WrittenCell.expression(text, names)
                      : WrittenCell.input(text, names)));
  }

  private static @Nullable WrittenCell allowed(@Nullable UnaryTests values, EscapedNames names) {
    if (values == null) return null;
    WrittenCell cell = WrittenCell.input(textOf(values), names);
    return cell.isLiteral() && !cell.isNegated() ? cell : null;
  }

  private static String textOf(ModelElementInstance element) {
    ModelElementInstance text = element.getUniqueChildElementByType(Text.class);
    return text == null ? "" : text.getTextContent();
  }

  private static String typeOf(@Nullable String typeRef) {
    return typeRef == null ? "" : typeRef.substring(typeRef.indexOf(':') + 1);
  }

  private static String title(@Nullable String label, @Nullable String otherwise, int index) {
    String title = requireNonNullElse(isBlank(label) ? otherwise : label, "");
    return title.isBlank() ? String.valueOf(index + 1) : "'" + shown(title) + "'";
  }

  private static boolean isBlank(@Nullable String text) {
    return text == null || text.isBlank();
  }

  /// A user's text on one line, and short enough for a message.
  static String shown(String text) {
    String line = text.strip().replaceAll("\\s+", " ");
    return line.codePointCount(0, line.length()) <= 80
        ? line
        : line.substring(0, line.offsetByCodePoints(0, 77)) + "...";
  }

  /// The ID of an element, or of the nearest one around it that has one.
  static String idOf(ModelElementInstance element) {
    String id = element.getAttributeValue("id");
    if (id != null && !id.isEmpty()) return id;
    return element.getParentElement() == null ? "" : idOf(element.getParentElement());
  }

  HitPolicy policy() {
    return xml.getHitPolicy();
  }

  /// Whether the result comes from all rows that match.
  boolean collects() {
    return switch (policy()) {
      case COLLECT, RULE_ORDER, OUTPUT_ORDER -> true;
      case UNIQUE, FIRST, ANY, PRIORITY -> false;
    };
  }

  boolean hasDefault() {
    return xml.getOutputs().stream().anyMatch(output -> output.getDefaultOutputEntry() != null);
  }

  String place() {
    return "Table '" + name + "'";
  }

  String place(int row) {
    return "%s, row %d".formatted(place(), row + 1);
  }

  String place(Column column) {
    return "%s, column %s".formatted(place(), column.title);
  }

  String place(int row, Column column) {
    return "%s, column %s".formatted(place(row), column.title);
  }
}
