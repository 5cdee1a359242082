package io.skep.analysis.warning;

import static java.util.stream.Collectors.toSet;

import io.skep.analysis.check.CheckReport;
import io.skep.analysis.check.ModelCheck;
import io.skep.analysis.check.ModelLint;
import io.skep.analysis.check.PathStep;
import io.skep.analysis.check.Rule;
import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.replay.Draft;
import io.skep.analysis.replay.Drafts;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.ModelReference.Kind;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.ProcessDefinitionState;
import io.skep.port.in.TenantScope;
import io.skep.port.in.draft.DraftChecks;
import io.skep.port.in.draft.DraftFiles;
import io.skep.port.in.query.ReadingException;
import jakarta.inject.Inject;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Runs a [ModelCheck] on a draft, against the definitions that the caller can read.
final class DraftChecksUseCase implements DraftChecks {
  private final Drafts drafts;

  @Inject
  DraftChecksUseCase(Drafts drafts) {
    this.drafts = drafts;
  }

  @Override
  public CompletionStage<Report> check(
      TenantScope scope, DraftFiles files, @Nullable String fileName, boolean includesDeployed) {
    return drafts.check(
        scope,
        files,
        draft -> {
          Deployed deployed =
              includesDeployed ? new Deployed(draft.history(), files.tenantId()) : null;
          ModelRules replaced =
              includesDeployed && fileName != null ? draft.rulesReplacedBy(fileName) : null;
          return reportOf(
              ModelCheck.run(
                  models(draft, fileName),
                  draft.reader(),
                  ModelCheck.DEFAULT_MAX_STEPS,
                  new ModelCheck.Setting(draft, deployed, fileName, replaced)));
        });
  }

  /// Like `skep dev`, it skips other files that have no executable process.
  private static List<Resource> models(Draft draft, @Nullable String fileName) {
    return draft.files().stream()
        .filter(
            file ->
                fileName == null || fileName.equals(file.name()) || !draft.reader().isSketch(file))
        .toList();
  }

  private static Report reportOf(CheckReport report) {
    return new Report(
        report.files(),
        report.findings().stream()
            .filter(each -> !each.isNote())
            .map(DraftChecksUseCase::findingOf)
            .toList(),
        report.searches().stream()
            .map(
                each ->
                    new Exploration(
                        each.file(), each.processId(), each.states(), each.stoppedEarly()))
            .toList());
  }

  private static Finding findingOf(io.skep.analysis.check.Finding found) {
    return new Finding(
        found.rule() == Rule.DEPLOYMENT,
        found.rule().id(),
        found.file(),
        found.line(),
        found.processId(),
        found.elementId(),
        found.message(),
        found.path().stream()
            .map(
                step ->
                    new PathStep(
                        step.action().name(),
                        step.elementId(),
                        step.code(),
                        step.line(),
                        step.text()))
            .toList());
  }

  /// What the caller may not read counts as missing, so that a check does not reveal its ID.
  private static final class Deployed implements ModelLint.Catalog {
    private final HistoryReader history;
    private final String tenantId;
    private final Map<Kind, Set<String>> ids = new EnumMap<>(Kind.class);
    private final Map<Kind, Set<String>> released = new EnumMap<>(Kind.class);
    private boolean hasFailed;

    Deployed(HistoryReader history, String tenantId) {
      this.history = history;
      this.tenantId = tenantId;
    }

    @Override
    public boolean lacks(Kind kind, String id) {
      return !suggestions(kind).contains(id);
    }

    @Override
    public boolean lacksDefault(Kind kind, String id) {
      Set<String> defaults =
          released.computeIfAbsent(kind, _ -> read(ModelWarningsUseCase.defaults(kind, tenantId)));
      return !hasFailed && !defaults.contains(id);
    }

    @Override
    public Set<String> suggestions(Kind kind) {
      return ids.computeIfAbsent(kind, _ -> read(tally(kind)));
    }

    @Override
    public String absence() {
      if (hasFailed)
        return "is not in the checked files, and the history cannot be searched for it";
      return history.scope().grants().isAll()
          ? "is not deployed"
          : "is not deployed, or you may not read it";
    }

    @Override
    public @Nullable String defaultForm(String id) {
      Condition isDefault =
          Condition.all(
              FormFields.FORM_ID.equalTo(id),
              FormFields.TENANT_ID.equalTo(tenantId),
              FormFields.IS_LATEST_VERSION.equalTo(true));
      try {
        List<Hit> found =
            history
                .search(new Search(Entity.FORM, isDefault, List.of(), Page.first(1), true))
                .hits();
        return found.isEmpty() ? null : FormFields.SCHEMA.of(found.getFirst());
      } catch (ReadingException _) {
        return null;
      }
    }

    private Set<String> read(Tally tally) {
      try {
        if (hasFailed) return Set.of();
        return history.count(tally).stream()
            .map(group -> String.valueOf(group.values().getFirst()))
            .collect(toSet());
      } catch (ReadingException _) {
        hasFailed = true;
        return Set.of();
      }
    }

    /// A caller may read a process without the permission for its file.
    private Tally tally(Kind kind) {
      if (kind != Kind.PROCESS) return ModelWarningsUseCase.tally(kind, tenantId);
      return new Tally(
          Entity.PROCESS_DEFINITION,
          Condition.all(
              ProcessDefinitionFields.TENANT_ID.equalTo(tenantId),
              ProcessDefinitionFields.STATE.equalTo(ProcessDefinitionState.ACTIVE)),
          List.of(ProcessDefinitionFields.PROCESS_DEFINITION_ID),
          null);
    }
  }
}
