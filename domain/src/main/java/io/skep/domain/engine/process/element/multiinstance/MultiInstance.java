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

/// The body of a multi-instance activity, which runs the activity once for each item of a list. The
/// body has the activity's ID, flows and boundary events, and contains the activity as its child.
///
/// @param inner the index of the activity
/// @param sequential whether each iteration starts only after the previous one has ended
/// @param items evaluates to the input collection
/// @param item the variable that holds an iteration's item; empty for none
/// @param results the name of the output collection; empty if results are not collected
/// @param result evaluates to the result of one iteration; `null` if results are not collected
/// @param resultVariable the variable that is the result or has it as a member; empty for none
/// @param completion the condition that ends the remaining iterations, evaluated when an iteration
///   ends; `null` for none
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
