package io.skep.adapter.history.search;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.pack.Group;
import io.skep.domain.search.JsonMembers;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.port.out.history.Cancellation;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/// A search condition, prepared for many items. It means the same as [ConditionCheck], with
/// relations limited to one family. For one search on one thread.
interface ItemCondition {
  /// Judges a group of an outline.
  Verdict judge(Group group, Outline outline);

  boolean test(Item item, ItemContext context);

  /// Whether [#judge] can use [Portion#mayHaveText].
  boolean usesTextFilters();

  /// Translates a condition on items of the entity.
  ///
  /// @param condition without relations beyond a family, see [OtherFiles]
  static ItemCondition of(Entity entity, Condition condition, Cancellation cancellation) {
    return switch (condition) {
      case Condition.All(var all) -> All.of(all, each -> of(entity, each, cancellation));
      case Condition.Any(var any) ->
          new Not(All.of(any, each -> new Not(of(entity, each, cancellation))));
      case Condition.Compare compare -> new ItemComparison(compare, cancellation);
      case Condition.Member member -> Member.of(member, cancellation);
      case Condition.Unrelated(var related) -> new Not(of(entity, related, cancellation));
      case Condition.Related related when ItemRelation.isToItself(entity, related) ->
          of(entity, related.condition(), cancellation);
      case Condition.Related related -> new ItemRelation(entity, related, cancellation);
    };
  }

  record All(List<ItemCondition> parts) implements ItemCondition {
    /// Puts first what needs no other item.
    static All of(List<Condition> conditions, Function<Condition, ItemCondition> each) {
      return new All(
          conditions.stream().sorted(Comparator.comparingInt(All::cost)).map(each).toList());
    }

    private static int cost(Condition condition) {
      if (condition instanceof Condition.Compare compare)
        return ItemField.of(compare.field()).isPlain() ? 0 : 1;
      return 2;
    }

    @Override
    public Verdict judge(Group group, Outline outline) {
      Verdict verdict = Verdict.ALL;
      for (int i = 0; i < parts.size() && verdict != Verdict.NONE; i++)
        verdict = verdict.and(parts.get(i).judge(group, outline));
      return verdict;
    }

    @Override
    public boolean test(Item item, ItemContext context) {
      for (int i = 0; i < parts.size(); i++) if (!parts.get(i).test(item, context)) return false;
      return true;
    }

    @Override
    public boolean usesTextFilters() {
      return parts.stream().anyMatch(ItemCondition::usesTextFilters);
    }
  }

  record Not(ItemCondition negated) implements ItemCondition {
    @Override
    public Verdict judge(Group group, Outline outline) {
      return negated.judge(group, outline).not();
    }

    @Override
    public boolean test(Item item, ItemContext context) {
      return !negated.test(item, context);
    }

    @Override
    public boolean usesTextFilters() {
      return negated.usesTextFilters();
    }
  }

  /// A condition on a member of a JSON value.
  ///
  /// @param implied a cheaper condition that holds for all matching items
  record Member(Condition.Member member, ItemField field, ItemCondition implied)
      implements ItemCondition {
    static Member of(Condition.Member member, Cancellation cancellation) {
      Condition.Compare compare = member.compare();
      boolean isPlain =
          member.path().isEmpty()
              && (compare.operator() == Operator.EQUAL
                  || compare.operator() == Operator.IN
                  || compare.operator() == Operator.LIKE);
      return new Member(
          member,
          ItemField.of(compare.field()),
          isPlain ? new ItemComparison(compare, cancellation) : new All(List.of()));
    }

    @Override
    public Verdict judge(Group group, Outline outline) {
      return implied.judge(group, outline).and(Verdict.MAYBE);
    }

    @Override
    public boolean test(Item item, ItemContext context) {
      return implied.test(item, context)
          && JsonMembers.holds(member, (String) context.value(field, item));
    }

    @Override
    public boolean usesTextFilters() {
      return implied.usesTextFilters();
    }
  }
}
