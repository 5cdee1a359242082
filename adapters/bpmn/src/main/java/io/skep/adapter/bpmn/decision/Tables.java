package io.skep.adapter.bpmn.decision;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.bpmn.model.Problems;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.model.dmn.instance.DecisionTable;
import org.camunda.bpm.model.dmn.instance.Definitions;
import org.camunda.bpm.model.dmn.instance.DrgElement;
import org.camunda.dmn.parser.ParsedBusinessKnowledgeModel;
import org.camunda.dmn.parser.ParsedDecision;
import org.camunda.dmn.parser.ParsedDecisionLogic;
import org.camunda.dmn.parser.ParsedDecisionTable;
import org.camunda.dmn.parser.ParsedDmn;

/// The decision tables of a DMN file.
final class Tables {
  private final List<Table> all;
  private final IdentityHashMap<ParsedDecisionTable, Table> bySource;
  private final String problems;

  private Tables(List<Table> all, String problems) {
    this.all = List.copyOf(all);
    this.problems = problems;
    bySource = new IdentityHashMap<>(all.size());
    for (Table table : all) bySource.put(table.source(), table);
  }

  /// @param content the file, for the line numbers of problems
  static Tables read(
      Definitions definitions, ParsedDmn parsed, EscapedNames names, byte[] content) {
    Map<String, ParsedDecisionLogic> logics = logicsById(parsed);
    var tables = new ArrayList<Table>();
    var problems = new Problems();
    for (DrgElement owner : definitions.getDrgElements()) {
      String id = requireNonNullElse(owner.getId(), "");
      ParsedDecisionLogic logic = logics.get(id);
      List<ParsedDecisionTable> sources =
          logic == null ? List.of() : TableSearch.in(logic).toList();
      List<DecisionTable> found = TableSearch.in(owner).toList();
      for (int i = 0; i < found.size(); i++) {
        var reader = new TableReader(id, found.get(i), names, problems);
        if (logic != null) tables.add(reader.read(sources.get(i)));
      }
    }
    return new Tables(tables, problems.text(content));
  }

  /// The library parses only the knowledge models that a decision requires.
  private static Map<String, ParsedDecisionLogic> logicsById(ParsedDmn parsed) {
    var logics = new HashMap<String, ParsedDecisionLogic>();
    var open = new ArrayDeque<ParsedBusinessKnowledgeModel>();
    for (ParsedDecision decision : Syntax.toJava(parsed.decisions())) {
      logics.put(decision.id(), decision.logic());
      open.addAll(Syntax.toJava(decision.requiredBkms()));
    }
    while (!open.isEmpty()) {
      ParsedBusinessKnowledgeModel model = open.pop();
      if (logics.putIfAbsent(model.id(), model.logic()) == null)
        open.addAll(Syntax.toJava(model.requiredBkms()));
    }
    return logics;
  }

  /// Those that a decision uses, in file order.
  List<Table> all() {
    return all;
  }

  Table get(ParsedDecisionTable source) {
    return requireNonNull(bySource.get(source));
  }

  /// Why only earlier rules accept the tables; empty if nothing is wrong.
  String problems() {
    return problems;
  }
}
