package io.skep.gateway.statistics;

import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static io.skep.domain.view.ProcessInstanceFields.END_DATE;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.START_DATE;
import static io.skep.domain.view.VariableFields.IS_TRUNCATED;
import static io.skep.domain.view.VariableFields.NAME;
import static io.skep.domain.view.VariableFields.SCOPE_KEY;
import static io.skep.domain.view.VariableFields.VALUE;
import static io.skep.domain.view.VariableFields.VARIABLE_KEY;
import static java.util.Objects.requireNonNull;

import io.skep.domain.search.JsonMembers;
import io.skep.domain.search.NumberTexts;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.gateway.query.Instances;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Scan;
import io.skep.port.in.query.TimeStatistics;
import io.skep.port.in.query.TimeStatistics.GroupKind;
import io.skep.port.in.query.TimeStatistics.Grouping;
import io.skep.port.in.query.TimeStatistics.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Divides the instances of a selection by the value of a variable or of its member. Only the scope
/// of the process instance counts, so each instance is in exactly one group.
record VariableGroups(Selection selection, Grouping grouping) {
  private static final Condition.Compare IS_PRESENT =
      new Condition.Compare(VALUE, Operator.EXISTS, List.of(true));

  /// The instances of one group.
  record Part(GroupKind kind, @Nullable String value, Selection selection) {}

  /// @param next see [TimeStatistics.Throughput#nextGroupsAfter]
  record Parts(List<Part> parts, @Nullable String next) {}

  /// The variable and the members that the name leads through; empty if it is not such a path.
  private List<String> path() {
    List<String> names = List.of(grouping.name().split("\\.", -1));
    return names.size() > 1 && names.stream().allMatch(JsonMembers::isName) ? names : List.of();
  }

  /// The names of the variables that are read.
  List<String> variables() {
    return path().isEmpty()
        ? List.of(grouping.name())
        : List.of(grouping.name(), path().getFirst());
  }

  /// Finds a variable that is read, and whose value is hidden from the caller: no condition on the
  /// value holds for it. Unlike [#variables], this also finds a mapped copy of a masked variable.
  Search hidden() {
    Condition isRead = NAME.in(variables());
    Condition isShown = Condition.all(isRead, IS_TRUNCATED.exists(true));
    Condition isHidden =
        new Condition.Unrelated(
            new Condition.Related(Entity.VARIABLE, VARIABLE_KEY, VARIABLE_KEY, isShown));
    Condition condition = Condition.all(isRead, ranInPeriod(), isHidden);
    return new Search(Entity.VARIABLE, condition, List.of(), Page.first(1), false);
  }

  /// Counts the values of the variable with the whole name.
  Tally wholeValues() {
    Condition condition = Condition.all(whole(IS_TRUNCATED.equalTo(false)), ranInPeriod());
    return new Tally(Entity.VARIABLE, condition, List.of(VALUE), null);
  }

  /// Adds the values of the member. A tally would have a group for each distinct object.
  CompletionStage<Void> addMembers(Queries queries, TenantScope scope, GroupValues values) {
    List<String> path = path();
    if (path.isEmpty()) return CompletableFuture.completedStage(null);
    Condition condition = Condition.all(member(IS_PRESENT), ranInPeriod());
    // Counting the groups audits the comparison with a masked value, as it does for a variable.
    TenantScope unaudited = scope.withoutReveals();
    return new Scan(search -> queries.search(unaudited, search), Entity.VARIABLE, condition, true)
        .forEachPage(
            hits -> {
              for (Hit hit : hits) {
                String json = requireNonNull(VALUE.of(hit));
                String member = JsonMembers.at(json, path.subList(1, path.size()));
                if (member != null) values.add(member, 1);
              }
              return CompletableFuture.completedStage(null);
            });
  }

  /// Holds for the variables in the scope of the instances that ran during the period.
  private Condition ranInPeriod() {
    return Instances.having(
        SCOPE_KEY,
        Condition.all(
            new TimeConditions(selection).ofProcess(PROCESS_INSTANCE),
            START_DATE.compare(Operator.LESS, selection.toMs()),
            new Condition.Any(
                List.of(
                    END_DATE.exists(false),
                    END_DATE.compare(Operator.GREATER_OR_EQUAL, selection.fromMs())))));
  }

  /// The chosen values. Unless a page follows, also all values that have no group of their own, and
  /// then the instances without a value.
  Parts parts(GroupValues values) {
    String after = grouping.after();
    var parts = new ArrayList<Part>();
    var chosen = new ArrayList<String>();
    for (String value : after == null ? values.frequent() : values.pageAfter(after)) {
      List<String> texts = NumberTexts.of(value);
      chosen.addAll(texts);
      parts.add(part(GroupKind.VALUE, value, isAmong(texts)));
    }
    String next = after == null ? null : values.next(after);
    if (next != null) return new Parts(parts, next);
    Condition isTooLong = has(whole(IS_TRUNCATED.equalTo(true)));
    parts.add(part(GroupKind.OTHER, null, after == null ? isNotAmong(chosen) : isTooLong));
    parts.add(part(GroupKind.MISSING, null, isMissing()));
    return new Parts(parts, null);
  }

  private Part part(GroupKind kind, @Nullable String value, Condition ofInstance) {
    return new Part(kind, value, selection.and(ofInstance));
  }

  private Condition isAmong(List<String> texts) {
    return either(has(whole(in(texts))), () -> has(member(in(texts))));
  }

  private Condition isNotAmong(List<String> texts) {
    return either(
        Condition.all(has(whole(Condition.ALWAYS)), lacks(whole(in(texts)))),
        () -> Condition.all(has(member(IS_PRESENT)), lacks(member(in(texts)))));
  }

  private Condition isMissing() {
    Condition lacksWhole = lacks(whole(Condition.ALWAYS));
    return path().isEmpty() ? lacksWhole : Condition.all(lacksWhole, lacks(member(IS_PRESENT)));
  }

  /// The member counts only in instances without a variable of the whole name.
  private Condition either(Condition ofWhole, Supplier<Condition> ofMember) {
    if (path().isEmpty()) return ofWhole;
    return new Condition.Any(
        List.of(ofWhole, Condition.all(ofMember.get(), lacks(whole(Condition.ALWAYS)))));
  }

  private Condition whole(Condition ofValue) {
    return Condition.all(NAME.equalTo(grouping.name()), ofValue);
  }

  private Condition member(Condition.Compare ofValue) {
    List<String> path = path();
    return Condition.all(
        NAME.equalTo(path.getFirst()), new Condition.Member(ofValue, path.subList(1, path.size())));
  }

  private static Condition.Compare in(List<String> texts) {
    return new Condition.Compare(VALUE, Operator.IN, List.copyOf(texts));
  }

  private static Condition.Related has(Condition ofVariable) {
    return new Condition.Related(Entity.VARIABLE, SCOPE_KEY, PROCESS_INSTANCE_KEY, ofVariable);
  }

  private static Condition lacks(Condition ofVariable) {
    return new Condition.Unrelated(has(ofVariable));
  }
}
