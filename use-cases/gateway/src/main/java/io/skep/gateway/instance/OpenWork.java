package io.skep.gateway.instance;

import static io.skep.domain.view.JobFields.PROCESS_DEFINITION_KEY;
import static io.skep.domain.view.JobFields.ROOT_PROCESS_INSTANCE_KEY;
import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.CommandTargets;
import io.skep.port.in.query.DelegateWaits;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the instances that have work under way, among those that the caller may update. Instances
/// are identified by the key of their root, because work moves between callers and called
/// instances. All methods block.
final class OpenWork {
  /// One look covers this many jobs or instances, the newest ones.
  private static final int MAX_ITEMS = 1_000;

  private static final Condition.Related OF_SUSPENDED_INSTANCE =
      new Condition.Related(
          Entity.PROCESS_INSTANCE,
          ProcessInstanceFields.PROCESS_INSTANCE_KEY,
          JobFields.PROCESS_INSTANCE_KEY,
          ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.SUSPENDED));

  /// A job without retries has an incident, and waits for a person as a user task does.
  private static final Condition UNDER_WAY =
      Condition.all(
          JobFields.END_TIME.exists(false),
          JobFields.RETRIES.compare(Operator.GREATER, 0L),
          JobFields.TYPE.compare(Operator.NOT_EQUAL, UserJobTask.JOB_TYPE),
          new Condition.Unrelated(OF_SUSPENDED_INSTANCE));

  private final CommandTargets targets;
  private final ProcessReader reader;

  @Inject
  OpenWork(CommandTargets targets, ProcessReader reader) {
    this.targets = targets;
    this.reader = reader;
  }

  /// Those of some root instances that have any job under way.
  Set<Long> withJobs(TenantScope scope, Collection<Long> roots) {
    if (roots.isEmpty()) return Set.of();
    return rootsOf(jobs(scope, ROOT_PROCESS_INSTANCE_KEY.in(roots)).stream());
  }

  /// Those of some root instances that have a delegate or a listener under way.
  Set<Long> withDelegates(TenantScope scope, Collection<Long> roots) {
    if (roots.isEmpty()) return Set.of();
    return rootsOf(delegates(scope, ROOT_PROCESS_INSTANCE_KEY.in(roots)));
  }

  /// The same for the jobs that were created after a time, in epoch milliseconds.
  Set<Long> withDelegatesSince(TenantScope scope, Collection<Long> roots, long sinceMs) {
    if (roots.isEmpty()) return Set.of();
    Condition recent = JobFields.CREATION_TIME.compare(Operator.GREATER, sinceMs);
    return rootsOf(delegates(scope, Condition.all(ROOT_PROCESS_INSTANCE_KEY.in(roots), recent)));
  }

  /// The root instances that have a delegate or a listener under way, and whose own model or that
  /// of the job meets a condition.
  Set<Long> withDelegatesIn(TenantScope scope, String tenantId, Predicate<ModelDescription> model) {
    List<Hit> jobs = delegates(scope, JobFields.TENANT_ID.equalTo(tenantId)).toList();
    var roots = new LinkedHashSet<Long>();
    if (jobs.isEmpty()) return roots;
    TenantScope parts = PermissionBypass.toPartsOf(jobs.getFirst(), scope);
    var verdicts = new HashMap<Long, Boolean>();
    Predicate<Long> matches = key -> verdicts.computeIfAbsent(key, _ -> meets(parts, key, model));
    for (Hit job : jobs) if (matches.test(PROCESS_DEFINITION_KEY.of(job))) roots.add(rootOf(job));
    Set<Long> callers =
        rootsOf(
            jobs.stream()
                .filter(
                    job -> rootOf(job) != requireNonNull(JobFields.PROCESS_INSTANCE_KEY.of(job))));
    if (callers.isEmpty()) return roots;
    for (Hit caller : instances(scope, ProcessInstanceFields.PROCESS_INSTANCE_KEY.in(callers)))
      if (matches.test(ProcessInstanceFields.PROCESS_DEFINITION_KEY.of(caller)))
        roots.add(caller.id());
    return roots;
  }

  /// The running instances that match a condition and are not suspended.
  List<Hit> instances(TenantScope scope, Condition condition) {
    return find(
        scope,
        new Search(
            Entity.PROCESS_INSTANCE,
            Condition.all(
                ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.ACTIVE), condition),
            List.of(new Order(ProcessInstanceFields.START_DATE, true)),
            Page.first(MAX_ITEMS),
            false));
  }

  static long rootOfInstance(Hit instance) {
    return requireNonNull(ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY.of(instance));
  }

  List<Hit> find(TenantScope scope, Search search) {
    return targets.search(scope, search).toCompletableFuture().join();
  }

  private boolean meets(TenantScope scope, long definitionKey, Predicate<ModelDescription> model) {
    return find(scope, Search.one(Entity.PROCESS_DEFINITION, definitionKey)).stream()
        .map(ProcessDefinitionFields.XML::of)
        .anyMatch(xml -> xml != null && model.test(reader.describe(xml)));
  }

  /// A job that waits for its next attempt has outlived the call that created it.
  private Stream<Hit> delegates(TenantScope scope, Condition condition) {
    return jobs(scope, Condition.all(condition, JobFields.NEXT_RETRY_TIME.exists(false))).stream()
        .filter(DelegateWaits::isDelegate);
  }

  private List<Hit> jobs(TenantScope scope, Condition condition) {
    return find(
        scope,
        new Search(
            Entity.JOB,
            Condition.all(UNDER_WAY, condition),
            List.of(new Order(JobFields.CREATION_TIME, true)),
            Page.first(MAX_ITEMS),
            false));
  }

  private static long rootOf(Hit job) {
    Long root = ROOT_PROCESS_INSTANCE_KEY.of(job);
    return root != null ? root : requireNonNull(JobFields.PROCESS_INSTANCE_KEY.of(job));
  }

  private static Set<Long> rootsOf(Stream<Hit> jobs) {
    return jobs.map(OpenWork::rootOf).collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
