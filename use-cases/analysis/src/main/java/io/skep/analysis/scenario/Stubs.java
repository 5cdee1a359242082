package io.skep.analysis.scenario;

import static java.util.Objects.requireNonNull;

import io.skep.analysis.scenario.ModelNames.Known;
import io.skep.analysis.scenario.Scenario.Environment;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Compares the workers and mocks of an environment with the models, and with what a run has used.
/// One that matches nothing would let a scenario pass without testing what it says.
public final class Stubs {
  /// Responses that test nothing, so nothing is lost if they stay unused.
  private static final List<Object> NEUTRAL =
      List.of(new Response.Complete(JsonObject.empty(), null), new Response.Wait());

  /// The kinds of workers and mocks.
  public enum Kind {
    WORKER("worker", "a job type, or an element that has jobs or is a user task"),
    PROCESS("mock", "a process"),
    DECISION("mock", "a decision that a task calls");

    private final String word;
    private final String counterpart;

    Kind(String word, String counterpart) {
      this.word = word;
      this.counterpart = counterpart;
    }
  }

  /// A worker or mock as it is written. Those that the scenarios of a file share are equal.
  public record Stub(Kind kind, String name, List<?> responses) {}

  /// What it means for a scenario if no other scenario of its file makes more use of a stub.
  public enum Verdict {
    USED,
    WARNING,
    /// No model has its name or a similar one. Probably a leftover, or shared with other models.
    UNMATCHED,
    ERROR
  }

  /// How a run has used a worker or mock.
  ///
  /// @param message empty if it was used
  public record Use(Verdict verdict, String message) {}

  private final ModelNames names;
  private final Environment environment;
  private final List<String> problems = new ArrayList<>();

  /// With their names in [#environment].
  private final Map<Stub, String> stubs = new LinkedHashMap<>();

  /// Of two workers that give the ID and the name of one element, the later one applies.
  private final Map<String, Stub> lastWorkers = new LinkedHashMap<>();

  /// @param processId whose elements take precedence over others of the same name
  public Stubs(Environment written, ModelNames names, String processId) {
    this.names = names;
    var workers = new LinkedHashMap<String, List<Response>>();
    for (var worker : written.workers().entrySet()) {
      try {
        String id = names.targetOf(worker.getKey(), processId);
        workers.put(
            id, worker.getValue().stream().map(one -> withIds(one, names, processId)).toList());
        add(new Stub(Kind.WORKER, worker.getKey(), worker.getValue()), id);
      } catch (StepFailure e) {
        problems.add(String.valueOf(e.getMessage()));
      }
    }
    written.processes().forEach((id, all) -> add(new Stub(Kind.PROCESS, id, all), id));
    written.decisions().forEach((id, all) -> add(new Stub(Kind.DECISION, id, all), id));
    environment =
        new Environment(
            workers,
            written.processes(),
            written.decisions(),
            written.clusterVariables(),
            written.tenantVariables(),
            written.hasManualTimers());
  }

  private void add(Stub stub, String id) {
    stubs.put(stub, id);
    if (stub.kind() == Kind.WORKER) lastWorkers.put(id, stub);
  }

  private boolean cannotMatch(Stub stub) {
    return !isAnyJob(stub) && known(stub).excludes(requireNonNull(stubs.get(stub)));
  }

  /// What a stub that cannot match was probably meant to be; empty if nothing suggests itself.
  private String correction(Stub stub) {
    String id = requireNonNull(stubs.get(stub));
    if (stub.kind() != Kind.WORKER) return names.hint(id, known(stub));
    return names.has(id, _ -> true)
        ? " To replace a called process or decision, use 'mocks'"
        : names.hint(stub.name(), known(stub).names);
  }

  private List<String> problemsOf(Predicate<Stub> isIncluded) {
    var all = new ArrayList<>(problems);
    for (Stub stub : stubs.keySet())
      if (cannotMatch(stub) && isIncluded.test(stub))
        all.add(unmatched(stub, "no model has one") + correction(stub));
    return all;
  }

  private static boolean isAnyJob(Stub stub) {
    return stub.kind() == Kind.WORKER && stub.name().equals(Environment.ANY_JOB);
  }

  private Known known(Stub stub) {
    return switch (stub.kind()) {
      case WORKER -> names.work;
      case PROCESS -> names.processes;
      case DECISION -> names.calledDecisions;
    };
  }

  private static String unmatched(Stub stub, String reason) {
    return "Expected the %s '%s' to match %s, but %s."
        .formatted(stub.kind().word, stub.name(), stub.kind().counterpart, reason);
  }

  /// The environment with IDs in place of element names, as [Workers] need it.
  public Environment environment() {
    return environment;
  }

  /// A sentence for each worker or mock that cannot match, whichever path an instance takes.
  public List<String> problems() {
    return problemsOf(_ -> true);
  }

  /// The [#problems] that are likely mistakes, such as typos. The others are [Verdict#UNMATCHED].
  public List<String> mistakes() {
    return problemsOf(stub -> !correction(stub).isEmpty());
  }

  /// Judges each worker and mock after a run.
  public Map<Stub, Use> uses(Workers workers, Mocks mocks) {
    var uses = new LinkedHashMap<Stub, Use>();
    stubs.forEach(
        (stub, id) -> {
          int turns =
              stub.kind() == Kind.DECISION ? mocks.turnsOf(id) : workers.turnsOf(stub.kind(), id);
          boolean isReplaced = stub.kind() == Kind.WORKER && !stub.equals(lastWorkers.get(id));
          uses.put(stub, use(stub, id, isReplaced ? 0 : turns, workers));
        });
    return uses;
  }

  private Use use(Stub stub, String id, int turns, Workers workers) {
    if (cannotMatch(stub) && correction(stub).isEmpty())
      return new Use(Verdict.UNMATCHED, unmatched(stub, "no model has one"));
    Known known = known(stub);
    boolean isUnmatched =
        turns == 0
            && !isAnyJob(stub)
            && !known.names.contains(id)
            && !workers.offeredNames().contains(id);
    if (isUnmatched && known.isOpen) {
      // An expression may compute the name on another path, so only a likely typo is an error.
      var others = new TreeSet<>(known.names);
      if (stub.kind() == Kind.WORKER) others.addAll(workers.offeredNames());
      others.removeAll(stubs.values());
      String hint = names.hint(stub.name(), others);
      return new Use(
          hint.isEmpty() ? Verdict.WARNING : Verdict.ERROR,
          unmatched(stub, "no model has one, and no expression has computed it") + hint);
    }
    List<?> all = stub.responses();
    if (NEUTRAL.containsAll(all.subList(Math.min(turns, all.size()), all.size())))
      return new Use(Verdict.USED, "");
    String subject = "The %s '%s'".formatted(stub.kind().word, stub.name());
    if (turns > 0)
      return new Use(
          Verdict.WARNING,
          "%s used only %d of its %d responses".formatted(subject, turns, all.size()));
    String winner = stub.kind() == Kind.WORKER ? workers.overruledBy(id) : null;
    if (winner == null) return new Use(Verdict.WARNING, subject + " was never used");
    // A scenario's worker follows those of its file, and is meant to replace them.
    List<String> order = List.copyOf(environment.workers().keySet());
    return new Use(
        order.indexOf(winner) < order.indexOf(id) ? Verdict.ERROR : Verdict.WARNING,
        "%s was never used, because the worker '%s' took its jobs"
            .formatted(subject, requireNonNull(lastWorkers.get(winner)).name()));
  }

  /// Replaces the names of the activities that a response activates.
  static Response withIds(Response response, ModelNames names, String processId) {
    if (!(response instanceof Response.Complete(var variables, JobResult old)) || old == null)
      return response;
    List<Activity> activities = withIds(old.activities(), names, processId);
    return new Response.Complete(
        variables,
        new JobResult(
            old.denied(),
            old.deniedReason(),
            old.corrections(),
            activities,
            old.done(),
            old.endsRest()));
  }

  static List<Activity> withIds(List<Activity> activities, ModelNames names, String processId) {
    return activities.stream()
        .map(one -> new Activity(names.localIdOf(one.elementId(), processId), one.variables()))
        .toList();
  }
}
