package io.skep.analysis.warning;

import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.toSet;

import io.skep.analysis.check.ModelLint;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.deployment.ResourceNames;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ModelReference.Kind;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.search.Tally;
import io.skep.domain.view.DecisionDefinitionFields;
import io.skep.domain.view.DeployedFileFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.value.DeployedFileKind;
import io.skep.domain.view.value.ProcessDefinitionState;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.DeploymentWarnings;
import io.skep.port.in.DeploymentWarnings.Warning;
import io.skep.port.in.ModelWarnings;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Runs [ModelLint] on a deployment, against what its tenant has deployed.
final class ModelWarningsUseCase implements ModelWarnings {
  /// Clients give up on a deployment after ten seconds.
  private static final int PATIENCE_SECONDS = 9;

  /// For the history, so that a missing partition does not hold up a deployment for long.
  private static final int SEARCH_SECONDS = 4;

  private static final int MAX_WARNINGS = 100;

  private final Provider<ProcessReader> reader;
  private final Provider<Queries> queries;

  @Inject
  ModelWarningsUseCase(Provider<ProcessReader> reader, Provider<Queries> queries) {
    this.reader = reader;
    this.queries = queries;
  }

  @Override
  public DeploymentWarnings seenBy(TenantScope scope) {
    return (files, deployed) ->
        CompletableFuture.supplyAsync(
                () -> new Check(scope, deployed).warnings(files),
                task -> Thread.ofVirtual().name("model-warnings").start(task))
            .exceptionally(_ -> List.of())
            .completeOnTimeout(List.of(), PATIENCE_SECONDS, SECONDS);
  }

  /// Of one deployment, on a thread that may wait.
  private final class Check implements ModelLint.Catalog {
    private final TenantScope scope;
    private final ResourcesDeployed deployed;
    private final Map<Kind, Optional<Set<String>>> existing = new EnumMap<>(Kind.class);
    private final Map<Kind, Optional<Set<String>>> readable = new EnumMap<>(Kind.class);
    private final Map<Kind, Optional<Set<String>>> released = new EnumMap<>(Kind.class);

    Check(TenantScope scope, ResourcesDeployed deployed) {
      this.scope = scope;
      this.deployed = deployed;
    }

    List<Warning> warnings(List<Resource> files) {
      if (deployed.processes().isEmpty()) return List.of();
      return ModelLint.of(files, reader.get(), () -> models(files), this, MAX_WARNINGS).stream()
          .map(each -> new Warning(each.processId(), each.elementId(), each.message()))
          .toList();
    }

    private List<ProcessModel> models(List<Resource> files) {
      var models = new ArrayList<ProcessModel>();
      for (Resource file : files)
        if (!ResourceNames.ending(file.name()).equals("dmn")
            && reader.get().read(file.name(), file.content())
                instanceof ProcessReader.Readable readable) models.addAll(readable.processes());
      return models;
    }

    @Override
    public boolean lacks(Kind kind, String id) {
      return existing(kind).filter(ids -> !ids.contains(id)).isPresent();
    }

    @Override
    public boolean lacksDefault(Kind kind, String id) {
      if (isInDeployment(kind, id)) return false;
      Tally tally = defaults(kind, deployed.tenantId());
      return released
          .computeIfAbsent(kind, _ -> ids(tally, PermissionBypass.toFindTarget(scope)))
          .filter(ids -> !ids.contains(id))
          .isPresent();
    }

    /// A process uses the staged versions of its own deployment.
    private boolean isInDeployment(Kind kind, String id) {
      return switch (kind) {
        case PROCESS ->
            deployed.processes().stream().anyMatch(each -> each.bpmnProcessId().equals(id));
        case DECISION ->
            deployed.resources().stream()
                .flatMap(each -> each.decisions().stream())
                .anyMatch(each -> each.id().equals(id));
        case FORM ->
            deployed.resources().stream()
                .anyMatch(each -> each.kind() == ResourceKind.FORM && each.id().equals(id));
      };
    }

    @Override
    public Collection<String> suggestions(Kind kind) {
      var visible =
          scope.grants().isAll()
              ? existing(kind)
              : readable.computeIfAbsent(kind, _ -> ids(tally(kind, deployed.tenantId()), scope));
      return visible.orElse(Set.of());
    }

    @Override
    public String absence() {
      return "is not deployed";
    }

    private Optional<Set<String>> existing(Kind kind) {
      return existing.computeIfAbsent(
          kind, _ -> ids(tally(kind, deployed.tenantId()), PermissionBypass.toFindTarget(scope)));
    }

    /// Empty if the history is disabled or does not answer.
    private Optional<Set<String>> ids(Tally tally, TenantScope searcher) {
      // After one failure, further searches would only delay the response.
      if (existing.containsValue(Optional.empty()) || released.containsValue(Optional.empty()))
        return Optional.empty();
      return queries
          .get()
          .count(searcher, tally)
          .thenApply(
              groups ->
                  Optional.of(
                      groups.stream()
                          .map(group -> String.valueOf(group.values().getFirst()))
                          .collect(toSet())))
          .exceptionally(_ -> Optional.empty())
          .toCompletableFuture()
          .completeOnTimeout(Optional.empty(), SEARCH_SECONDS, SECONDS)
          .join();
    }
  }

  /// The IDs that a tenant has deployed.
  static Tally tally(Kind kind, String tenantId) {
    if (kind == Kind.DECISION)
      return new Tally(
          Entity.DECISION_DEFINITION,
          DecisionDefinitionFields.TENANT_ID.equalTo(tenantId),
          List.of(DecisionDefinitionFields.DECISION_DEFINITION_ID),
          null);
    Condition files =
        Condition.all(
            DeployedFileFields.TENANT_ID.equalTo(tenantId),
            DeployedFileFields.STATE.equalTo(ProcessDefinitionState.ACTIVE),
            DeployedFileFields.KIND.equalTo(
                kind == Kind.FORM ? DeployedFileKind.FORM : DeployedFileKind.PROCESS));
    return new Tally(Entity.DEPLOYED_FILE, files, List.of(DeployedFileFields.RESOURCE_ID), null);
  }

  /// The IDs of a tenant that have a default version.
  static Tally defaults(Kind kind, String tenantId) {
    return switch (kind) {
      case PROCESS ->
          new Tally(
              Entity.PROCESS_DEFINITION,
              Condition.all(
                  ProcessDefinitionFields.TENANT_ID.equalTo(tenantId),
                  ProcessDefinitionFields.IS_LATEST_VERSION.equalTo(true)),
              List.of(ProcessDefinitionFields.PROCESS_DEFINITION_ID),
              null);
      case DECISION ->
          new Tally(
              Entity.DECISION_DEFINITION,
              Condition.all(
                  DecisionDefinitionFields.TENANT_ID.equalTo(tenantId),
                  DecisionDefinitionFields.IS_LATEST_VERSION.equalTo(true)),
              List.of(DecisionDefinitionFields.DECISION_DEFINITION_ID),
              null);
      case FORM ->
          new Tally(
              Entity.FORM,
              Condition.all(
                  FormFields.TENANT_ID.equalTo(tenantId),
                  FormFields.IS_LATEST_VERSION.equalTo(true)),
              List.of(FormFields.FORM_ID),
              null);
    };
  }
}
