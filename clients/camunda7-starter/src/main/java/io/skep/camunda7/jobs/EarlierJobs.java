package io.skep.camunda7.jobs;

import static java.util.stream.Collectors.groupingBy;

import io.skep.api.model.ActivatedJob;
import io.skep.api.model.Job;
import io.skep.camunda7.code.CodeRunner;
import io.skep.camunda7.deployment.ApplicationModels;
import io.skep.camunda7.model.Origin;
import io.skep.camunda7.model.ProcessModel;
import io.skep.camunda7.model.Step;
import io.skep.spring.client.SkepClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Finds the jobs that have to run before another one. A search returns few jobs, also in an
/// instance that has thousands. Thread-safe.
final class EarlierJobs {
  private static final int PAGE_JOBS = 10;

  private static final List<?> MARKED_FIRST = List.of(Map.of("field", "priority", "order", "DESC"));

  private static final List<?> NEWEST_FIRST = List.of(Map.of("field", "jobKey", "order", "DESC"));

  /// A job that has failed has left its path's transaction.
  private static final List<String> UNFAILED = List.of("CREATED", "TIMED_OUT", "MIGRATED");

  private final SkepClient client;
  private final ApplicationModels models;
  private final CodeRunner runner;
  private final boolean holdsContinuations;
  private final Map<String, Set<String>> typesByDefinition = new ConcurrentHashMap<>();

  /// @param holdsContinuations whether the job executor is disabled
  EarlierJobs(
      SkepClient client, ApplicationModels models, CodeRunner runner, boolean holdsContinuations) {
    this.holdsContinuations = holdsContinuations;
    this.client = client;
    this.models = models;
    this.runner = runner;
  }

  /// Returns some of the jobs that hold the turn or come first, and nothing if there are none.
  ///
  /// @param skippedTypes job types that count only if they hold the turn
  List<Job> than(Claim claim, Set<String> skippedTypes) {
    ActivatedJob own = claim.work.job();
    ProcessModel model = claim.work.model();
    Set<String> served = typesOf(own.processDefinitionKey(), model);
    Predicate<Step> counts =
        step ->
            step.isExclusive()
                && served.contains(step.jobType())
                && !skippedTypes.contains(step.jobType());
    Predicate<Job> isEarlier =
        job -> {
          if (Turns.holds(job)) return true;
          Step step = model.steps().of(job);
          // After a migration, replicas could disagree about the order.
          return step != null
              && counts.test(step)
              && UNFAILED.contains(job.state())
              && !mayBeHeld(job, step)
              && job.processDefinitionKey().equals(own.processDefinitionKey())
              && step.compareTurn(Long.parseLong(job.jobKey()), claim.work.step(), claim.jobKey)
                  < 0;
        };
    List<Map<String, ?>> alternatives = alternatives(claim, counts);
    Map<String, ?> filter =
        Map.of("processInstanceKey", own.processInstanceKey(), "$or", alternatives);
    List<Job> page = search(filter, MARKED_FIRST, PAGE_JOBS);
    if (page.size() == PAGE_JOBS && page.stream().noneMatch(isEarlier))
      page = search(filter, MARKED_FIRST, Integer.MAX_VALUE);
    List<Job> found = page.stream().filter(isEarlier).toList();
    if (!found.isEmpty() || !model.steps().hasCallActivity()) return found;
    return withCalled(own.processInstanceKey(), alternatives, isEarlier, skippedTypes);
  }

  /// Matches all earlier jobs. It matches others only if an element has several listeners.
  private static List<Map<String, ?>> alternatives(Claim claim, Predicate<Step> counts) {
    Step own = claim.work.step();
    var alternatives = new ArrayList<Map<String, ?>>(List.of(Turns.MARKED));
    claim.work.model().steps().all().stream()
        .filter(step -> counts.test(step) && step.compareTurn(own) <= 0)
        .collect(groupingBy(step -> step.event() + " " + (step.compareTurn(own) == 0)))
        .values()
        .forEach(
            steps -> {
              var filter = new HashMap<String, Object>();
              filter.put("state", Map.of("$in", UNFAILED));
              filter.put("listenerEventType", steps.get(0).event());
              filter.put("elementId", Map.of("$in", steps.stream().map(Step::elementId).toList()));
              filter.put("type", Map.of("$in", steps.stream().map(Step::jobType).toList()));
              if (steps.get(0).compareTurn(own) == 0)
                filter.put(
                    "jobKey", Map.of(own.isInLoop() ? "$gt" : "$lt", Long.toString(claim.jobKey)));
              alternatives.add(filter);
            });
    return alternatives;
  }

  /// A called instance has its own turn, but its first jobs continue a transaction of the caller.
  /// Only an instance that no other has called waits for them.
  ///
  /// The same search has to cover the caller's jobs again, because a called instance may have
  /// returned since the previous one, and its path may have reached the next job.
  private List<Job> withCalled(
      String key,
      List<Map<String, ?>> ofCaller,
      Predicate<Job> isEarlier,
      Set<String> skippedTypes) {
    var alternatives = new ArrayList<Map<String, ?>>();
    alternatives.add(
        Map.of("processInstanceKey", Map.of("$neq", key), "state", Map.of("$in", UNFAILED)));
    for (Map<String, ?> each : ofCaller) {
      var alternative = new HashMap<String, Object>(each);
      alternative.put("processInstanceKey", key);
      alternatives.add(alternative);
    }
    Predicate<Job> isOwn = job -> job.processInstanceKey().equals(key);
    Predicate<Job> comesFirst =
        job ->
            isOwn.test(job)
                ? isEarlier.test(job)
                : !skippedTypes.contains(job.type()) && continuesCaller(job);
    Map<String, ?> filter = Map.of("rootProcessInstanceKey", key, "$or", alternatives);
    List<Job> page = search(filter, NEWEST_FIRST, PAGE_JOBS);
    if (page.size() == PAGE_JOBS
        && page.stream().anyMatch(isOwn)
        && page.stream().noneMatch(comesFirst))
      page = search(filter, NEWEST_FIRST, Integer.MAX_VALUE);
    return page.stream().filter(comesFirst).toList();
  }

  private boolean continuesCaller(Job job) {
    if (!models.serves(job.processDefinitionId())) return false;
    ProcessModel model = models.version(job.processDefinitionKey(), job.processDefinitionId());
    Step step = model.steps().of(job);
    return step != null
        && !mayBeHeld(job, step)
        && typesOf(job.processDefinitionKey(), model).contains(job.type())
        && step.origins().stream().anyMatch(origin -> origin.kind() == Origin.Kind.START);
  }

  /// A job that waits for `executeJob` must not delay others.
  private boolean mayBeHeld(Job job, Step step) {
    return holdsContinuations && (job.failureCount() > 0 || !step.continuations().isEmpty());
  }

  private Set<String> typesOf(String definitionKey, ProcessModel model) {
    return typesByDefinition.computeIfAbsent(definitionKey, key -> runner.jobTypes(model));
  }

  private List<Job> search(Map<String, ?> filter, List<?> sort, int limit) {
    return client.search("jobs", filter, sort, limit).stream().map(Job::new).toList();
  }
}
