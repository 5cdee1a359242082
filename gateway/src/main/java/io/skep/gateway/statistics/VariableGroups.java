package io.skep.gateway.statistics;

import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static io.skep.domain.view.ProcessInstanceFields.END_DATE;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.START_DATE;
import static io.skep.domain.view.VariableFields.IS_TRUNCATED;
import static io.skep.domain.view.VariableFields.NAME;
import static io.skep.domain.view.VariableFields.SCOPE_KEY;
import static io.skep.domain.view.VariableFields.VALUE;
import static java.util.Objects.requireNonNull;

import io.skep.domain.search.NumberTexts;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.gateway.query.Instances;
import io.skep.port.in.query.TimeStatistics;
import io.skep.port.in.query.TimeStatistics.GroupKind;
import io.skep.port.in.query.TimeStatistics.Selection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Divides the instances of a selection by the value of a variable. Only the scope of the process
/// instance counts, so each instance is in exactly one group.
record VariableGroups(Selection selection, String name) {

  /// The instances of one group.
  record Part(GroupKind kind, @Nullable String value, Selection selection) {}

  /// How often a value occurs, with one of its texts.
  private record Counted(String text, long count) {
    Counted plus(Counted other) {
      return new Counted(text, count + other.count);
    }
  }

  /// Counts the values of the instances that ran during the period.
  Tally values() {
    Condition ranInPeriod =
        Condition.all(
            new TimeConditions(selection).ofProcess(PROCESS_INSTANCE),
            START_DATE.compare(Operator.LESS, selection.toMs()),
            new Condition.Any(
                List.of(
                    END_DATE.exists(false),
                    END_DATE.compare(Operator.GREATER_OR_EQUAL, selection.fromMs()))));
    Condition condition =
        Condition.all(
            NAME.equalTo(name),
            IS_TRUNCATED.equalTo(false),
            Instances.having(SCOPE_KEY, ranInPeriod));
    return new Tally(Entity.VARIABLE, condition, List.of(VALUE), null);
  }

  /// The most frequent values, then all other values, then the instances without the variable.
  ///
  /// @param values the result of [#values]
  List<Part> parts(List<Tally.Group> values) {
    var byValue = new LinkedHashMap<String, Counted>();
    for (Tally.Group group : values) {
      String text = requireNonNull(VALUE.typed(group.values().getFirst()));
      byValue.merge(NumberTexts.normalized(text), new Counted(text, group.count()), Counted::plus);
    }
    List<Counted> first =
        byValue.values().stream()
            .sorted(Comparator.comparingLong(Counted::count).reversed())
            .limit(TimeStatistics.MAX_GROUP_VALUES)
            .toList();
    var parts = new ArrayList<Part>();
    var frequent = new ArrayList<String>();
    for (Counted value : first) {
      List<String> texts = NumberTexts.of(value.text);
      frequent.addAll(texts);
      parts.add(part(GroupKind.VALUE, value.text, hasVariable(VALUE.in(texts))));
    }
    Condition.Related exists = hasVariable(Condition.ALWAYS);
    Condition isRare = new Condition.Unrelated(hasVariable(VALUE.in(frequent)));
    parts.add(part(GroupKind.OTHER, null, Condition.all(exists, isRare)));
    parts.add(part(GroupKind.MISSING, null, new Condition.Unrelated(exists)));
    return parts;
  }

  private Part part(GroupKind kind, @Nullable String value, Condition ofInstance) {
    return new Part(kind, value, selection.and(ofInstance));
  }

  private Condition.Related hasVariable(Condition ofValue) {
    return new Condition.Related(
        Entity.VARIABLE,
        SCOPE_KEY,
        PROCESS_INSTANCE_KEY,
        Condition.all(NAME.equalTo(name), ofValue));
  }
}
