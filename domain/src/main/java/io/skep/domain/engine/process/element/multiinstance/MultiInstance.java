package io.skep.domain.engine.process.element.multiinstance;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.container.MigratedContainers;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Expression;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs an activity once for each item of a list. It has the flows and boundary events of the
/// activity, which lies in it and is called the same.
///
/// @param inner index of the activity
/// @param sequential whether one begins when the one before has ended
/// @param items gives the list
/// @param item the name under which each activity knows its item, empty if it does not
/// @param results the name under which the results are collected, empty if they are not
/// @param result gives the result of one activity, `null` if results are not collected
/// @param resultVariable the variable that is the result or has it as a member, empty if there is
///   none
/// @param completion whether all that is left ends, looked at when an activity ends; `null` if
///   never
public record MultiInstance(
    Node node,
    int inner,
    boolean sequential,
    Expression items,
    String item,
    String results,
    Expression result,
    String resultVariable,
    Expression completion)
    implements Container {

  @Override
  public int startEvent() {
    return -1;
  }

  @Override
  public List<Integer> handlers() {
    return List.of();
  }

  @Override
  public void enter(ElementInstance self, Turn turn) {
    MultiInstances.begin(self, this, turn);
  }

  @Override
  public JobKind firstListenerKind() {
    return JobKind.BEFORE_ALL_LISTENER;
  }

  @Override
  public boolean hasOwnSteps() {
    return true;
  }

  @Override
  public void resume(ElementInstance self, Turn turn) {
    MultiInstances.goOn(self.key(), turn);
  }

  @Override
  public int implicitTargetOf(Element child) {
    return inner;
  }

  @Override
  public @Nullable String problemOfMigrationTo(Element target) {
    if (sequential == ((MultiInstance) target).sequential) return null;
    return "active element with id '%s' runs its activities %s, and the element with id '%s' does not. That cannot be changed."
        .formatted(id(), sequential ? "one after the other" : "at once", target.id());
  }

  @Override
  public void adaptMigrated(ElementInstance self, Element from, Turn turn) {
    MigratedContainers.adaptLoop(self, (MultiInstance) from, this, turn);
  }

  @Override
  public void onChildLeft(ElementInstance self, Turn turn) {
    MultiInstances.left(self, turn);
  }

  @Override
  public void onChildTerminated(ElementInstance child, Turn turn) {
    MultiInstances.lose(child, turn);
  }
}
