package io.skep.gateway.statistics;

import static io.skep.domain.view.ProcessDefinitionFields.DEPLOYMENT;
import static io.skep.domain.view.ProcessDefinitionFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessDefinitionFields.PROCESS_DEFINITION_KEY;
import static io.skep.domain.view.ProcessDefinitionFields.STATE;
import static io.skep.domain.view.ProcessDefinitionFields.TENANT_ID;
import static io.skep.domain.view.ProcessDefinitionFields.VERSION;
import static io.skep.domain.view.ProcessDefinitionFields.VERSION_TAG;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.deployment.rollout.ListedVersion;
import io.skep.domain.engine.process.deployment.rollout.ReleaseStatus;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessDefinitionState;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.rollout.VersionComparisons.Question;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Finds the two versions and the period of a comparison. The versions come from the history, so
/// that a deleted one can be named too.
///
/// @param scope may read the definitions of the process
record ComparedVersions(Queries queries, TenantScope scope, ReleaseStatus status) {

  /// What to count.
  record Choice(ListedVersion baseline, ListedVersion candidate, long sinceMs) {}

  CompletionStage<Choice> choose(Question question) {
    int candidate = requireNonNullElse(question.candidateVersion(), usualCandidate());
    Integer named = question.baselineVersion();
    if (named != null && named == candidate)
      throw new QueryRejectedException(
          Reason.INVALID_ARGUMENT,
          "Version %d cannot be compared with itself. Name two versions.".formatted(candidate));
    CompletionStage<Hit> baseline = named == null ? usualBaseline(candidate) : version(named);
    return version(candidate)
        .thenCompose(after -> baseline.thenApply(before -> choice(question, before, after)));
  }

  private int usualCandidate() {
    Rollout rollout = status.rollout();
    if (rollout != null) return rollout.version();
    int newestWithheld =
        status.withheld().isEmpty() ? 0 : status.withheld().getFirst().listed().version();
    return Math.max(newestWithheld, defaultVersion());
  }

  private int defaultVersion() {
    ListedVersion current = status.defaultVersion();
    return current == null ? 0 : current.version();
  }

  private CompletionStage<Hit> usualBaseline(int candidate) {
    int current = defaultVersion();
    if (current != 0 && current != candidate) return version(current);
    List<Object> withheld =
        status.withheld().stream().<Object>map(each -> (long) each.listed().version()).toList();
    return newest(
        Condition.all(
            VERSION.compare(Operator.LESS, (long) candidate),
            new Condition.Compare(VERSION, Operator.NOT_IN, withheld),
            STATE.equalTo(ProcessDefinitionState.ACTIVE)),
        Reason.INVALID_STATE,
        "Process '%s' has no released version before version %d to compare it with."
            .formatted(status.bpmnProcessId(), candidate));
  }

  private CompletionStage<Hit> version(int version) {
    return newest(
        VERSION.equalTo((long) version),
        Reason.NOT_FOUND,
        "Process '%s' has no version %d.".formatted(status.bpmnProcessId(), version));
  }

  private CompletionStage<Hit> newest(Condition condition, Reason reason, String ifMissing) {
    Condition its =
        Condition.all(
            PROCESS_DEFINITION_ID.equalTo(status.bpmnProcessId()),
            TENANT_ID.equalTo(status.tenantId()),
            condition);
    var newestFirst = List.of(new Order(VERSION, true));
    return queries
        .search(
            scope, new Search(Entity.PROCESS_DEFINITION, its, newestFirst, Page.first(1), false))
        .thenApply(
            found -> {
              if (found.hits().isEmpty()) throw new QueryRejectedException(reason, ifMissing);
              return found.hits().getFirst();
            });
  }

  private Choice choice(Question question, Hit before, Hit after) {
    ListedVersion baseline = listed(before);
    ListedVersion candidate = listed(after);
    Rollout rollout = status.rollout();
    Hit newer = candidate.version() > baseline.version() ? after : before;
    long usualMs =
        rollout != null && rollout.candidateKey() == candidate.key()
            ? rollout.startedAtMs()
            : requireNonNullElse(DEPLOYMENT.time().of(newer), 0L);
    return new Choice(baseline, candidate, requireNonNullElse(question.sinceMs(), usualMs));
  }

  private static ListedVersion listed(Hit definition) {
    return new ListedVersion(
        Math.toIntExact(requireNonNull(VERSION.of(definition))),
        requireNonNull(PROCESS_DEFINITION_KEY.of(definition)),
        requireNonNullElse(VERSION_TAG.of(definition), ""),
        0);
  }
}
