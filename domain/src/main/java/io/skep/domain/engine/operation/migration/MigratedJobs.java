package io.skep.domain.engine.operation.migration;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.operation.dryrun.OutdatedJob;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.LinkedFile;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobState;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.engine.process.usertask.TaskListeners;
import io.skep.domain.engine.process.usertask.UserTask;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Finds the open jobs for which the target of a migration defines another type. It recreates those
/// whose type the command lists, and reports the others to a dry run.
final class MigratedJobs {
  private final List<String> recreatedTypes;
  private final ProcessDefinition target;
  private final ElementInstance outermost;
  private final Turn turn;
  private final List<Replacement> replacements = new ArrayList<>();

  /// What the target defines in place of a job.
  ///
  /// @param numbers the expressions for the retries and the priority
  /// @param offer makes the job for the migrated element instance
  private record Definition(
      Expression type,
      List<Expression> numbers,
      List<LinkedFile> linked,
      Function<ElementInstance, Jobs.@Nullable Offer> offer) {}

  /// @param definition `null` for a listener that the target does not have
  private record Replacement(long jobKey, @Nullable Definition definition) {}

  /// @param outermost the root of the call hierarchy
  MigratedJobs(
      List<String> recreatedTypes, ProcessDefinition target, ElementInstance outermost, Turn turn) {
    this.recreatedTypes = recreatedTypes;
    this.target = target;
    this.outermost = outermost;
    this.turn = turn;
  }

  /// Plans the job of an element instance, without changing the state.
  ///
  /// @return why the job cannot be recreated, `null` if it can or need not be
  @Nullable String plan(ElementInstance self, Element to) {
    long key = self.part(PartKind.JOB);
    if (key == 0 || turn.replays(Replayed.UNREPORTED_JOB_TYPES)) return null;
    Job job = turn.state().jobs().get(key);
    if (!turn.isDryRun() && !recreatedTypes.contains(job.type())) return null;
    JobKind kind = job.origin().kind();
    if (kind.isListener()) return planExecutionListener(job, self, to);
    if (kind.isTaskListener()) return planTaskListener(job, self, (NativeUserTask) to);
    if (to instanceof AdHocSubProcess adHoc && adHoc.work() != null)
      return plan(job, self, of(adHoc.work(), at -> Jobs.offer(at, adHoc.work(), turn)));
    if (!(to instanceof JobTask work)) return null;
    List<Expression> numbers =
        work.priority() == null
            ? List.of(work.retries())
            : List.of(work.retries(), work.priority());
    return plan(
        job,
        self,
        new Definition(work.jobType(), numbers, work.linked(), at -> work.offer(at, turn)));
  }

  private @Nullable String planExecutionListener(Job job, ElementInstance self, Element to) {
    List<Listener> before = self.element().node().listeners();
    List<Listener> now = to.node().listeners();
    int reached = self.listener();
    // An earlier migration may have removed the listener, and left its job.
    boolean isKnown =
        reached >= 0
            && reached < before.size()
            && before.get(reached).kind() == job.origin().kind();
    Listener listener = isKnown ? ListenerProgress.counterpart(reached, before, now) : null;
    return plan(
        job, self, listener == null ? null : of(listener, at -> Jobs.offer(at, listener, turn)));
  }

  private @Nullable String planTaskListener(Job job, ElementInstance self, NativeUserTask to) {
    UserTask task = turn.state().userTasks().get(self.part(PartKind.USER_TASK));
    var step = task == null ? null : task.waiting();
    if (step == null) return null;
    List<Listener> before =
        TaskListeners.listeners((NativeUserTask) self.element(), step.event(), step.global());
    List<Listener> now = TaskListeners.listeners(to, step.event(), step.global());
    int reached = step.listener();
    boolean isKnown =
        reached >= 0 && reached < before.size() && before.get(reached).kind() == step.event();
    Listener listener = isKnown ? ListenerProgress.counterpart(reached, before, now) : null;
    if (listener == null) return plan(job, self, null);
    return plan(
        job, self, of(listener, at -> Jobs.offer(at, listener, job.origin().headers(), turn)));
  }

  private static Definition of(
      Listener listener, Function<ElementInstance, Jobs.@Nullable Offer> offer) {
    return new Definition(listener.jobType(), List.of(listener.retries()), List.of(), offer);
  }

  private @Nullable String plan(Job job, ElementInstance self, @Nullable Definition definition) {
    String type = definition == null ? "" : text(definition.type(), self);
    if (job.type().equals(type)) return null;
    if (!recreatedTypes.contains(job.type())) {
      String shown = type == null ? "=" + requireNonNull(definition).type().text() : type;
      turn.describeInDryRun(
          job.key(), new OutdatedJob(target.tenantId(), job.type(), shown).detail());
      return null;
    }
    String problem = problemOf(job, self, definition);
    if (problem != null)
      return "job '%s' of active element with id '%s' cannot be recreated: %s"
          .formatted(job.type(), self.element().id(), problem);
    replacements.add(new Replacement(job.key(), definition));
    return null;
  }

  /// Checks all that would otherwise raise an incident instead of creating the job.
  private @Nullable String problemOf(
      Job job, ElementInstance self, @Nullable Definition definition) {
    if (job.state() == JobState.ACTIVATED)
      return "a worker holds it. Try again when it has timed out.";
    if (definition == null) {
      boolean isSuspended = turn.state().elements().get(self.processInstanceKey()).isSuspended();
      return isSuspended || outermost.isStopped()
          ? "the target has no such listener, and a suspended or stopped instance cannot skip it. Resume the instance first."
          : null;
    }
    String problem = problemOf(definition.type(), ValueType.STRING, self);
    for (Expression number : definition.numbers())
      if (problem == null) problem = problemOf(number, ValueType.NUMBER, self);
    for (LinkedFile file : definition.linked())
      if (problem == null) problem = problemOf(file, self);
    return problem;
  }

  private @Nullable String problemOf(LinkedFile file, ElementInstance self) {
    String id = text(file.id(), self);
    if (id == null) return problemOf(file.id(), ValueType.STRING, self);
    return turn.state().resources().bound(file.kind(), id, file.binding(), target) == null
        ? "there is no resource with id '%s'%s.".formatted(id, file.binding().describe())
        : null;
  }

  private @Nullable String problemOf(Expression expression, ValueType type, ElementInstance self) {
    Evaluation evaluation = turn.evaluate(expression, self.key());
    return Incidents.type(evaluation) == type
        ? null
        : Incidents.describe(expression, evaluation, type);
  }

  /// `null` if the expression gives no string.
  private @Nullable String text(Expression expression, ElementInstance self) {
    if (expression instanceof StaticText fixed && fixed.isString()) return fixed.text();
    return turn.evaluate(expression, self.key()) instanceof Evaluation.Value value
            && value.type() == ValueType.STRING
        ? Json.unquote(value.json())
        : null;
  }

  /// Replaces the planned jobs, after their element instances were migrated.
  void run() {
    for (Replacement each : replacements) {
      Job job = turn.state().jobs().get(each.jobKey());
      if (job == null) continue;
      Definition definition = each.definition();
      if (definition == null) {
        Jobs.skip(job, turn);
        continue;
      }
      long elementKey = job.origin().elementInstanceKey();
      Jobs.Offer offer = definition.offer().apply(turn.state().elements().get(elementKey));
      Jobs.cancel(each.jobKey(), turn);
      Jobs.create(turn.state().elements().get(elementKey), requireNonNull(offer), turn);
    }
  }
}
