package io.skep.adapter.history.search;

import static io.skep.adapter.history.sql.SearchSql.ROW;
import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static io.skep.domain.view.Entity.VARIABLE;

import io.skep.adapter.history.sql.ConditionSql;
import io.skep.adapter.history.sql.Dialect;
import io.skep.adapter.history.sql.SearchSql.Where;
import io.skep.adapter.history.sql.Sql;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import java.util.ArrayList;
import java.util.List;

/// A condition on process instances, split into parts by how [InstanceSearch] can best evaluate
/// each. All parts must hold.
///
/// @param ofGroups see [InstanceGroups#decide]
/// @param variables conditions that each need a matching variable in the instance
record InstanceFilter(List<Condition> ofGroups, List<Condition> variables, List<Condition> others) {
  /// Further variable conditions count as `others`, because SQLite limits the expression depth.
  private static final int MOST_VARIABLES = 16;

  static InstanceFilter of(Condition condition) {
    var filter = new InstanceFilter(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    filter.add(condition);
    return filter;
  }

  private void add(Condition condition) {
    if (condition instanceof Condition.All(List<Condition> all)) all.forEach(this::add);
    else if (InstanceGroups.decide(condition)) ofGroups.add(condition);
    else if (condition instanceof Condition.Related related
        && related.theirs().equals(VariableFields.PROCESS_INSTANCE_KEY)
        && related.ours().equals(PROCESS_INSTANCE.key())
        && variables.size() < MOST_VARIABLES) variables.add(related.condition());
    else others.add(condition);
  }

  InstanceGroups groups() {
    return new InstanceGroups(new Condition.All(ofGroups));
  }

  /// Whether the groups alone determine which instances match.
  boolean isOfGroups() {
    return variables.isEmpty() && others.isEmpty();
  }

  /// The remaining filter for an instance that is known to be in one of the groups.
  InstanceFilter withinGroups() {
    return new InstanceFilter(List.of(), variables, others);
  }

  /// The remaining filter for an instance that is known to have one of the variables.
  InstanceFilter without(Condition variable) {
    var left = new ArrayList<>(variables);
    left.remove(variable);
    return new InstanceFilter(ofGroups, left, others);
  }

  /// The SQL condition that checks the variables of each instance that passes the other parts.
  Where byRow(Dialect dialect) {
    return sql -> {
      var own = new ArrayList<>(ofGroups);
      own.addAll(others);
      new ConditionSql(sql, dialect).add(new Condition.All(own), PROCESS_INSTANCE, ROW);
      for (Condition variable : variables) {
        String row = sql.alias();
        // SQLite would make a join of EXISTS, and might begin with the variables.
        // The view that a segment's mask puts in front of the table has no index.
        sql.add(" AND (SELECT 1 FROM main.variable " + row + " INDEXED BY variable_instance");
        sql.add(" WHERE " + row + ".processInstanceKey = " + ROW + ".id AND ");
        addTest(sql, variable, row);
        sql.add(") IS NOT NULL");
      }
    };
  }

  /// Adds the condition for a variable row that is already selected, so no index helps.
  static void addTest(Sql sql, Condition variable, String row) {
    new ConditionSql(sql, SqliteDialect.AT_HAND).add(variable, VARIABLE, row);
  }
}
