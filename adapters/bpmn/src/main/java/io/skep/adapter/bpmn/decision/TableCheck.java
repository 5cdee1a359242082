package io.skep.adapter.bpmn.decision;

import static io.skep.adapter.bpmn.decision.WrittenTable.idOf;
import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.bpmn.decision.WrittenCell.LiteralType;
import io.skep.adapter.bpmn.decision.WrittenTable.Column;
import io.skep.adapter.bpmn.model.xml.UnreadableModelException;
import io.skep.domain.expression.DecisionOutline;
import io.skep.domain.expression.DecisionOutline.Fault;
import io.skep.domain.expression.DecisionOutline.Kind;
import io.skep.domain.expression.DecisionOutline.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.dmn.DmnModelInstance;
import org.camunda.bpm.model.dmn.HitPolicy;
import org.camunda.bpm.model.dmn.instance.Decision;
import org.camunda.bpm.model.dmn.instance.DecisionTable;
import org.camunda.bpm.model.dmn.instance.DrgElement;
import org.camunda.bpm.model.dmn.instance.InformationItem;
import org.camunda.bpm.model.xml.instance.DomElement;
import org.camunda.feel.syntaxtree.Ref;
import org.jspecify.annotations.Nullable;

/// Makes the [DecisionOutline] of a DMN file.
public final class TableCheck {
  private final List<Fault> faults = new ArrayList<>();
  private final Map<String, Result> results = new HashMap<>();
  private final RowSearch.Allowance allowance = new RowSearch.Allowance();

  /// The names whose values come from the file: decisions, parameters and entries of contexts.
  private final Set<String> declared = new HashSet<>();

  /// All names that the file shows to have a value.
  private final Set<String> variables = new HashSet<>();

  private TableCheck() {}

  /// See [io.skep.domain.expression.ProcessReader#outline].
  public static DecisionOutline of(byte[] content) {
    try {
      return new TableCheck().check(DmnXml.parse(content));
    } catch (UnreadableModelException | RuntimeException | StackOverflowError _) {
      // The library throws all kinds of exceptions for missing parts, which a deployment reports.
      return DecisionOutline.EMPTY;
    }
  }

  private DecisionOutline check(DmnModelInstance model) {
    var names = new EscapedNames(DmnFile.declaredNames(model));
    for (InformationItem item : model.getModelElementsByType(InformationItem.class))
      namesFor(item.getDomElement().getParentElement()).add(item.getName());
    for (DomElement element : model.getDefinitions().getDomElement().getChildElements()) {
      namesFor(element).add(element.getAttribute("name"));
      namesFor(element).add(element.getAttribute("id"));
    }
    var tables = new ArrayList<WrittenTable>();
    for (DrgElement owner : model.getDefinitions().getDrgElements()) {
      for (DecisionTable xml : TableSearch.in(owner).toList()) {
        WrittenTable table = WrittenTable.of(owner, xml, names);
        if (table != null && !table.outputs().isEmpty()) tables.add(table);
      }
    }
    variables.addAll(declared);
    variables.add(Cells.INPUT);
    for (WrittenTable table : tables) columnsOf(table).forEach(this::addVariables);
    tables.forEach(this::check);
    return new DecisionOutline(List.copyOf(faults), Map.copyOf(results), true);
  }

  /// The library confuses input data with references to it, so this looks at the tag.
  private Set<String> namesFor(DomElement element) {
    return element.getLocalName().equals("inputData") ? variables : declared;
  }

  private static Stream<Column> columnsOf(WrittenTable table) {
    return Stream.concat(table.inputs().stream(), table.outputs().stream());
  }

  /// A name is a variable if it is an input, or a part of a longer expression.
  private void addVariables(Column column) {
    Stream.concat(
            Stream.ofNullable(column.expression()),
            column.cells().stream().filter(cell -> !cell.isLiteral() && cell.words().isEmpty()))
        .flatMap(cell -> Stream.ofNullable(cell.syntax()))
        .flatMap(syntax -> Syntax.partsOf(syntax).stream())
        .filter(Ref.class::isInstance)
        .forEach(name -> variables.add(((Ref) name).names().head()));
  }

  private void check(WrittenTable table) {
    columnsOf(table)
        .forEach(
            column -> faults.addAll(new CellFaults(table, column, declared, variables).find()));
    String unmatched = null;
    try {
      var search = new RowSearch(table, allowance);
      if (table.collects()) {
        if (!table.hasDefault()) unmatched = search.unmatchedInput(false);
      } else {
        findOverlaps(table, search);
        if (!table.hasDefault()) findGap(table, search);
      }
    } catch (RowSearch.TooLargeException _) {
      if (!table.collects())
        faults.add(new Fault(Kind.TOO_LARGE, idOf(table.xml()), table.place(), "", ""));
    }
    if (table.xml().getParentElement() instanceof Decision decision && decision.getId() != null) {
      boolean isAggregated =
          table.policy() == HitPolicy.COLLECT && table.xml().getAggregation() != null;
      results.put(
          decision.getId(),
          new Result(
              idOf(table.xml()),
              table.name(),
              isAggregated && table.outputs().size() > 1 ? null : propertiesOf(table),
              table.collects() && !isAggregated,
              unmatched));
    }
  }

  private void findOverlaps(WrittenTable table, RowSearch search) {
    if (table.policy() == HitPolicy.PRIORITY) return;
    for (int row = 1; row < table.rows().size(); row++) {
      String text = null;
      for (int earlier = 0; earlier < row && text == null; earlier++)
        text = overlap(table, search, earlier, row);
      if (text != null)
        faults.add(
            new Fault(Kind.OVERLAP, idOf(table.rows().get(row)), table.place(row), text, ""));
    }
  }

  private static @Nullable String overlap(
      WrittenTable table, RowSearch search, int earlier, int row) {
    if (table.policy() == HitPolicy.FIRST)
      return search.covers(earlier, row) && haveOtherOutputs(table, earlier, row, false)
          ? "The row is never used, because row %d matches all of its inputs and the hit policy is FIRST. Move it above that row."
              .formatted(earlier + 1)
          : null;
    String input = search.commonInput(earlier, row);
    if (input == null) return null;
    if (table.policy() == HitPolicy.UNIQUE)
      return "Rows %d and %d both match %s, so the evaluation fails under the hit policy UNIQUE. Change one of them, or use FIRST."
          .formatted(earlier + 1, row + 1, input);
    return haveOtherOutputs(table, earlier, row, true)
        ? "Rows %d and %d both match %s with different outputs, so the evaluation fails under the hit policy ANY. Change one of them, or use FIRST."
            .formatted(earlier + 1, row + 1, input)
        : null;
  }

  /// @param isCertain whether only different literals count, instead of different expressions
  private static boolean haveOtherOutputs(
      WrittenTable table, int row, int other, boolean isCertain) {
    for (Column column : table.outputs()) {
      WrittenCell a = column.cells().get(row);
      WrittenCell b = column.cells().get(other);
      boolean areLiterals = a.isLiteral() && b.isLiteral();
      if (areLiterals ? !a.spans().equals(b.spans()) : !isCertain && !a.text().equals(b.text()))
        return true;
    }
    return false;
  }

  private void findGap(WrittenTable table, RowSearch search) {
    String input = search.unmatchedInput(true);
    if (input == null) return;
    String text = "No row matches %s, so the result is null. Add a row for it.".formatted(input);
    faults.add(new Fault(Kind.GAP, idOf(table.xml()), table.place(), text, ""));
  }

  private static @Nullable List<String> propertiesOf(WrittenTable table) {
    if (table.outputs().size() > 1)
      return table.xml().getOutputs().stream()
          .map(output -> requireNonNullElse(output.getName(), ""))
          .toList();
    List<WrittenCell> cells = table.outputs().getFirst().cells();
    boolean isPlain =
        !cells.isEmpty()
            && !table.hasDefault()
            && cells.stream()
                .allMatch(
                    cell ->
                        cell.isLiteral()
                            && cell.literals().noneMatch(one -> one.type() == LiteralType.DATE));
    return isPlain ? List.of() : null;
  }
}
