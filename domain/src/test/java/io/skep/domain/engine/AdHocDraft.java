package io.skep.domain.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.ModelDraft.Maker;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.StaticText;
import io.skep.domain.json.JsonObject;

/// The settings of an ad-hoc sub-process in a test model.
///
/// @param first gives the ids of activities that begin at once, may be `null`
/// @param results as in [Each]
/// @param completion may be `null`
/// @param endsRest whether all else ends when that holds
public record AdHocDraft(
    Expression first,
    String results,
    Expression result,
    Expression completion,
    boolean endsRest,
    Listener work) {

  /// A worker chooses the activities.
  public static AdHocDraft chosenBy(Expression jobType) {
    var work =
        new Listener(JobKind.AD_HOC_SUB_PROCESS, jobType, StaticText.of("3"), JsonObject.empty());
    return new AdHocDraft(null, "", null, null, false, work);
  }

  /// Begins with the activities in a variable.
  public static AdHocDraft of(String first) {
    return new AdHocDraft(FakeExpression.variable(first), "", null, null, true, null);
  }

  /// Collects a variable of each activity.
  public AdHocDraft collecting(String variable, String list) {
    return new AdHocDraft(
        first, list, FakeExpression.variable(variable), completion, endsRest, work);
  }

  public AdHocDraft until(Expression condition, boolean endsRest) {
    return new AdHocDraft(first, results, result, condition, endsRest, work);
  }

  /// The activation in which its activities lie follows it.
  Maker maker() {
    return (draft, node, _) ->
        new AdHocSubProcess(
            node,
            draft.index + 1,
            draft.handlers,
            "[]".getBytes(UTF_8),
            first,
            results,
            result,
            completion,
            endsRest,
            work,
            "[]".getBytes(UTF_8));
  }
}
