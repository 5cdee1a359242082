package io.skep.analysis.warning;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.skep.analysis.past.HistoryReader;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.RuleEffect;
import io.skep.domain.problem.ProblemCode;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.DecisionDefinitionFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.VersionRules;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.ProcessDefinitionState;
import io.skep.port.in.DeploymentWarnings.Warning;
import io.skep.port.in.RuleWarnings;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// Reads the rules of deployed versions and their predecessors from the history, and examines the
/// files of those that do not both have the current rules.
final class RuleWarningsUseCase implements RuleWarnings {
  /// So that a missing partition does not hold up a deployment for long.
  private static final int SEARCH_SECONDS = 4;

  /// How to search for the versions of processes, or of decisions.
  ///
  /// @param isReleased holds for a version that is the default unless there is a newer one
  private record Versions(
      Entity entity,
      TypedField<String> id,
      TypedField<Long> version,
      TypedField<String> rules,
      Condition isReleased) {}

  private static final Versions PROCESSES =
      new Versions(
          Entity.PROCESS_DEFINITION,
          ProcessDefinitionFields.PROCESS_DEFINITION_ID,
          ProcessDefinitionFields.VERSION,
          ProcessDefinitionFields.RULES,
          Condition.all(
              ProcessDefinitionFields.STATE.equalTo(ProcessDefinitionState.ACTIVE),
              ProcessDefinitionFields.IS_WITHHELD.equalTo(false)));

  private static final Versions DECISIONS =
      new Versions(
          Entity.DECISION_DEFINITION,
          DecisionDefinitionFields.DECISION_DEFINITION_ID,
          DecisionDefinitionFields.VERSION,
          DecisionDefinitionFields.RULES,
          DecisionDefinitionFields.IS_WITHHELD.equalTo(false));

  /// A process or decision in the response to a deployment.
  private record Deployed(String id, long version, String fileName, boolean isNew) {}

  private record Version(long number, ModelRules rules) {}

  /// @param before the default version before the deployment; `null` if there is none, or if the
  ///   deployment has created no version
  private record Change(Version own, @Nullable Version before) {
    ModelRules earliest() {
      return before != null && before.rules.compareTo(own.rules) < 0 ? before.rules : own.rules;
    }
  }

  private final Provider<ProcessReader> reader;
  private final Provider<Queries> queries;

  @Inject
  RuleWarningsUseCase(Provider<ProcessReader> reader, Provider<Queries> queries) {
    this.reader = reader;
    this.queries = queries;
  }

  @Override
  public List<Warning> of(List<Resource> files, ResourcesDeployed answer) {
    var processes = new ArrayList<Deployed>();
    for (var each : answer.processes())
      processes.add(
          new Deployed(
              each.bpmnProcessId(), each.version(), each.resource().name(), !each.duplicate()));
    var decisions = new ArrayList<Deployed>();
    for (var file : answer.resources())
      for (var each : file.decisions())
        decisions.add(
            new Deployed(each.id(), each.version(), file.resource().name(), !file.duplicate()));
    // The warnings reveal only the rules of what the caller has just been allowed to deploy.
    var tenant = new TenantScope(true, List.of(answer.tenantId()));
    try {
      var warnings = new ArrayList<>(warnings(PROCESSES, processes, files, tenant));
      warnings.addAll(warnings(DECISIONS, decisions, files, tenant));
      return Collections.unmodifiableList(warnings);
    } catch (CompletionException e) {
      if (ReadingException.replyOf(e) instanceof Reply.Answered(Rejection rejection)
          && rejection.code() == ProblemCode.HISTORY_DISABLED) return List.of();
      throw e;
    }
  }

  private List<Warning> warnings(
      Versions kind, List<Deployed> all, List<Resource> files, TenantScope tenant) {
    if (all.isEmpty() || !hasEarlierRules(kind, all, tenant)) return List.of();
    var warnings = new ArrayList<Warning>();
    for (Resource file : files) {
      var changes = new HashMap<String, Change>();
      for (Deployed each : all) {
        Change change = each.fileName.equals(file.name()) ? changeOf(kind, each, tenant) : null;
        if (change != null) changes.put(each.id, change);
      }
      for (RuleEffect effect : effects(file, changes)) {
        Change change = changes.get(effect.definitionId());
        String message = change == null ? null : message(effect, change);
        if (message == null) continue;
        warnings.add(
            kind.entity == Entity.DECISION_DEFINITION
                ? Warning.ofDecision(effect.definitionId(), message)
                : new Warning(effect.definitionId(), effect.elementId(), message));
      }
    }
    return Collections.unmodifiableList(warnings);
  }

  private List<RuleEffect> effects(Resource file, Map<String, Change> changes) {
    return changes.values().stream()
        .map(Change::earliest)
        .min(ModelRules::compareTo)
        .filter(earliest -> earliest != ModelRules.CURRENT)
        .map(earliest -> reader.get().ruleEffects(file, earliest, ModelRules.CURRENT))
        .orElse(List.of());
  }

  private static @Nullable String message(RuleEffect effect, Change change) {
    Version own = change.own;
    Version before = change.before;
    String ofOwn = "Version %d has the rules of %s".formatted(own.number, own.rules.release());
    if (effect.isWrongUnder(own.rules))
      return "%s. %s For the correct result, set the property %s to %s."
          .formatted(ofOwn, effect.text(), ModelRules.PROPERTY, ModelRules.CURRENT.release());
    if (before == null || !effect.differs(own.rules, before.rules)) return null;
    String former = before.rules.release();
    return "%s, and version %d has those of %s. %s If you need the results of version %d, set the property %s to %s."
        .formatted(
            ofOwn,
            before.number,
            former,
            effect.text(),
            before.number,
            ModelRules.PROPERTY,
            former);
  }

  /// Most deployments need only this search.
  private boolean hasEarlierRules(Versions kind, List<Deployed> all, TenantScope tenant) {
    Condition condition =
        Condition.all(
            kind.id.in(all.stream().map(Deployed::id).toList()),
            kind.rules.compare(Operator.NOT_EQUAL, ModelRules.CURRENT.release()));
    return !newest(kind, condition, 1, tenant).isEmpty();
  }

  /// `null` if the version has been deleted in the meantime.
  private @Nullable Change changeOf(Versions kind, Deployed deployed, TenantScope tenant) {
    Condition isEarlier =
        Condition.all(kind.version.compare(Operator.LESS, deployed.version), kind.isReleased);
    Condition condition =
        Condition.all(
            kind.id.equalTo(deployed.id),
            new Condition.Any(List.of(kind.version.equalTo(deployed.version), isEarlier)));
    List<Version> found = newest(kind, condition, deployed.isNew ? 2 : 1, tenant);
    if (found.isEmpty() || found.getFirst().number != deployed.version) return null;
    return new Change(found.getFirst(), found.size() > 1 ? found.get(1) : null);
  }

  private List<Version> newest(Versions kind, Condition condition, int limit, TenantScope tenant) {
    List<Order> order = List.of(new Order(kind.version, true));
    List<Hit> hits =
        queries
            .get()
            .search(tenant, new Search(kind.entity, condition, order, Page.first(limit), false))
            .toCompletableFuture()
            .orTimeout(SEARCH_SECONDS, SECONDS)
            .join()
            .hits();
    return hits.stream()
        .map(
            hit ->
                new Version(
                    HistoryReader.number(kind.version, hit), VersionRules.of(kind.entity, hit)))
        .toList();
  }
}
