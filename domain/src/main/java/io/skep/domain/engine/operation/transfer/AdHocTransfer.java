package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.element.AfterEndings;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Iterations;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ContinueAdHoc;
import io.skep.domain.engine.process.element.adhoc.AdHocJobs;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcesses;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.json.JsonArray;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Exports and imports the progress of an ad-hoc sub-process.
record AdHocTransfer(AdHocSubProcess adHoc) implements ContainerTransfer {
  @Override
  public void export(Iterations progress, Members members, Members out) {
    out.members("adHoc", members);
  }

  @Override
  public void beforeChildren(Imported it) {
    Given given = it.given.get("adHoc");
    int completed = given.get("completed").integer(0, 0, Integer.MAX_VALUE - 1);
    boolean ends = given.get("conditionMet").flag();
    var progress = new Iterations(0, 0, completed, ends, null, 0, 0, true);
    it.turn.append(new ElementEvent.LoopImported(it.key(), progress));
    if (it.stage != Stage.ACTIVE) return;
    if (!it.isExact) AdHocSubProcesses.describeActivities(it.self(), adHoc, it.turn);
    // The engine relies on the output collection, so an exact import creates it too.
    if (!adHoc.results().isEmpty()) it.addVariable(adHoc.results(), JsonArray.ofNulls(0));
  }

  @Override
  public List<AfterEndings> possibleAfterEndings() {
    return List.of(AfterEndings.CONTINUE, AfterEndings.TERMINATE, AfterEndings.ASK_WORKER);
  }

  @Override
  public @Nullable Listener work() {
    return adHoc.work();
  }

  @Override
  public @Nullable Command readStep(Given given, StepKind kind, Imported at) {
    if (kind != StepKind.CONTINUE_AD_HOC) return null;
    List<Activity> activities =
        given.get("activities").items().stream()
            .map(
                each ->
                    new Activity(each.get("elementId").text(""), each.get("variables").object()))
            .toList();
    var result =
        new JobResult(
            activities, given.get("conditionMet").flag(), given.get("cancelRemaining").flag());
    return PendingSteps.isPossible(given, AdHocJobs.problemOf(result, at.key(), at.turn))
        ? new ContinueAdHoc(at.key(), result)
        : null;
  }

  @Override
  public boolean waitsWhenEmpty(Imported it, Viability viability) {
    return !it.self().iterations().ends();
  }
}
