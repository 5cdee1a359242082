package io.skep.analysis.scenario;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.analysis.scenario.Scenario.Environment;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The workers and mocked processes of a scenario, which respond to jobs as soon as they exist.
public final class Workers {
  private final Sandbox sandbox;
  private final Environment environment;
  private final Consumer<Command> commands;
  private final Function<Waiting, String> labels;
  private final boolean matchesOnlyJobTypes;

  /// How many responses of each list are used.
  private final Map<String, Integer> turns = new HashMap<>();

  /// For a worker that matched a job, the more specific worker that got it.
  private final Map<String, String> overruled = new HashMap<>();

  /// The jobs that got a [Response.Wait].
  private final Set<Long> ignored = new HashSet<>();

  /// The names of all jobs and user tasks that the workers have seen.
  private final Set<String> offered = new HashSet<>();

  /// @param environment names elements by ID, see [Stubs#environment]
  /// @param commands runs a command
  public Workers(Sandbox sandbox, Environment environment, Consumer<Command> commands) {
    this(sandbox, environment, commands, Waiting::name, false);
  }

  /// @param labels how messages show a job or user task
  /// @param matchesOnlyJobTypes whether no worker is named after an element, as in Camunda's tests
  Workers(
      Sandbox sandbox,
      Environment environment,
      Consumer<Command> commands,
      Function<Waiting, String> labels,
      boolean matchesOnlyJobTypes) {
    this.labels = labels;
    this.matchesOnlyJobTypes = matchesOnlyJobTypes;
    this.sandbox = sandbox;
    this.environment = environment;
    this.commands = commands;
  }

  /// Responds to jobs until no worker has one.
  ///
  /// @param reserved the names of the jobs that later steps handle
  /// @throws StepFailure if a response does not fit its job or user task
  public void run(Set<String> reserved) {
    boolean hasWorked = !environment.workers().isEmpty() || !environment.processes().isEmpty();
    while (hasWorked) {
      hasWorked = false;
      for (Waiting work : Waiting.work(sandbox)) {
        offered.addAll(work.names());
        boolean isReserved = !Collections.disjoint(work.names(), reserved);
        if (!isReserved && exists(work.key())) hasWorked |= answer(work);
      }
    }
  }

  /// Gives a job or user task to its worker.
  ///
  /// @return whether a worker has responded
  /// @throws StepFailure if the response does not fit
  public boolean answer(Waiting work) {
    Response response = ignored.contains(work.key()) ? null : nextResponse(work);
    if (response != null) respond(work, response);
    return response != null;
  }

  /// The labels of the reserved jobs and user tasks to which a worker would otherwise respond.
  List<String> heldBack(Set<String> reserved) {
    return Waiting.work(sandbox).stream()
        .filter(work -> !Collections.disjoint(work.names(), reserved) && hasWorker(work))
        .map(labels)
        .distinct()
        .toList();
  }

  private boolean hasWorker(Waiting work) {
    Job job = sandbox.state().jobs().get(work.key());
    if (job != null && Mocks.isMock(job.place())) return false;
    List<String> matching = matching(work, job);
    if (matching.isEmpty() && (job == null || job.type().equals(UserJobTask.JOB_TYPE)))
      return false;
    String worker = matching.isEmpty() ? Environment.ANY_JOB : matching.getFirst();
    return environment.workers().getOrDefault(worker, List.of()).stream()
        .anyMatch(response -> !(response instanceof Response.Wait));
  }

  /// The workers that are named after a job or user task, the most specific first.
  private List<String> matching(Waiting work, @Nullable Job job) {
    return work.names().stream()
        .filter(name -> !matchesOnlyJobTypes || (job != null && job.type().equals(name)))
        .filter(environment.workers()::containsKey)
        .toList();
  }

  Set<String> offeredNames() {
    return offered;
  }

  int turnsOf(Stubs.Kind kind, String name) {
    return turns.getOrDefault(kind + name, 0);
  }

  @Nullable String overruledBy(String worker) {
    return overruled.get(worker);
  }

  /// An earlier response may have interrupted its element.
  private boolean exists(long key) {
    if (sandbox.state().jobs().get(key) != null) return true;
    var task = sandbox.state().userTasks().get(key);
    return task != null && task.waiting() == null;
  }

  private @Nullable Response nextResponse(Waiting work) {
    Job job = sandbox.state().jobs().get(work.key());
    if (job != null && Mocks.isMock(job.place()))
      return next(Stubs.Kind.PROCESS, work.names().getLast(), environment.processes());
    List<String> matching = matching(work, job);
    for (String name : matching) overruled.put(name, matching.getFirst());
    if (!matching.isEmpty())
      return next(Stubs.Kind.WORKER, matching.getFirst(), environment.workers());
    if (job == null || job.type().equals(UserJobTask.JOB_TYPE)) return null;
    Response any = next(Stubs.Kind.WORKER, Environment.ANY_JOB, environment.workers());
    // The result of the worker for all jobs is meant for those that take it.
    return any instanceof Response.Complete complete && !takes(job, complete.result())
        ? new Response.Complete(complete.variables(), null)
        : any;
  }

  /// Whether the engine reads all parts of a result.
  private static boolean takes(@Nullable Job job, @Nullable JobResult result) {
    if (result == null) return true;
    JobKind kind = job == null ? JobKind.BPMN_ELEMENT : job.origin().kind();
    boolean isForListener = result.denied() || !result.corrections().isEmpty();
    boolean isForAdHoc = result.done() || result.endsRest() || !result.activities().isEmpty();
    return (!isForListener || kind.isTaskListener())
        && (!isForAdHoc || kind == JobKind.AD_HOC_SUB_PROCESS);
  }

  private @Nullable Response next(Stubs.Kind kind, String name, Map<String, List<Response>> all) {
    List<Response> responses = all.get(name);
    if (responses == null) return null;
    return responses.get(Math.min(turns.merge(kind + name, 1, Integer::sum), responses.size()) - 1);
  }

  void respond(Waiting work, Response response) {
    long key = work.key();
    Job job = sandbox.state().jobs().get(key);
    switch (response) {
      case Response.Wait _ -> ignored.add(key);
      case Response.Complete complete when !takes(job, complete.result()) ->
          throw new StepFailure(
              "Expected a 'result' that '%s' can use, but only task listeners deny or correct, and only ad-hoc sub-processes activate or end activities"
                  .formatted(labels.apply(work)));
      case Response.Complete(var variables, var result) ->
          commands.accept(
              job == null
                  ? new CompleteUserTask(key, variables, "")
                  : new CompleteJob(key, variables, result));
      case Response.Fail(String message, Integer retries, long backoffMs, var variables)
          when job != null -> {
        int left = retries == null ? job.retries() - 1 : retries;
        commands.accept(new FailJob(key, left, backoffMs, message, variables));
      }
      case Response.Throw(String code, String message, var variables) when job != null ->
          commands.accept(new ThrowError(key, code, message, variables));
      case Response.Fail _, Response.Throw _ ->
          throw new StepFailure(
              "Expected '%s' to have a job, but it is a user task, which can only be completed"
                  .formatted(labels.apply(work)));
    }
  }
}
