package io.skep.analysis.replay;

import static io.skep.analysis.past.HistoryReader.number;
import static io.skep.analysis.past.HistoryReader.text;

import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.scenario.InheritedRules;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.DecisionDefinitionFields;
import io.skep.domain.view.DecisionRequirementsFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.VersionRules;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.ProcessDefinitionState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the files that would inherit earlier rules if they were deployed now. It searches the
/// history for the versions that the engine's `RulesChoice` searches in the state.
final class RulesForecast {
  /// @param key of the version's file
  private record Kind(
      Entity entity,
      TypedField<String> id,
      TypedField<String> tenantId,
      TypedField<Long> version,
      TypedField<Long> key,
      TypedField<Boolean> isWithheld) {}

  private static final Kind PROCESS =
      new Kind(
          Entity.PROCESS_DEFINITION,
          ProcessDefinitionFields.PROCESS_DEFINITION_ID,
          ProcessDefinitionFields.TENANT_ID,
          ProcessDefinitionFields.VERSION,
          ProcessDefinitionFields.PROCESS_DEFINITION_KEY,
          ProcessDefinitionFields.IS_WITHHELD);

  /// The history knows only of its decisions whether a DMN file is withheld.
  private static final Kind DECISIONS =
      new Kind(
          Entity.DECISION_DEFINITION,
          DecisionDefinitionFields.DECISION_REQUIREMENTS_ID,
          DecisionDefinitionFields.TENANT_ID,
          DecisionDefinitionFields.DECISION_REQUIREMENTS_VERSION,
          DecisionDefinitionFields.DECISION_REQUIREMENTS_KEY,
          DecisionDefinitionFields.IS_WITHHELD);

  private final HistoryReader history;
  private final String tenantId;
  private final List<InheritedRules> inherited = new ArrayList<>();
  private final EnumSet<ModelRules> replaced = EnumSet.noneOf(ModelRules.class);

  private RulesForecast(HistoryReader history, String tenantId) {
    this.history = history;
    this.tenantId = tenantId;
  }

  /// Considers the versions that the reader's scope may read.
  static List<InheritedRules> of(ChangedFiles changes, String tenantId, HistoryReader history) {
    return search(changes, tenantId, history).inherited;
  }

  /// The earliest rules of the default versions that the files would replace by versions with the
  /// current rules; `null` if no rules would change that way.
  static @Nullable ModelRules replacedBy(
      ChangedFiles changes, String tenantId, HistoryReader history) {
    return search(changes, tenantId, history).replaced.stream()
        .filter(rules -> rules != ModelRules.CURRENT)
        .findFirst()
        .orElse(null);
  }

  private static RulesForecast search(
      ChangedFiles changes, String tenantId, HistoryReader history) {
    var processes = new LinkedHashMap<String, byte[]>();
    var decisions = new LinkedHashMap<String, byte[]>();
    for (int i = 0; i < changes.files().size(); i++) {
      byte[] content = changes.files().get(i).content();
      ProcessReader.Reading reading = changes.readings().get(i);
      if (reading instanceof ProcessReader.Readable file)
        for (ProcessModel model : file.processes())
          if (model.rules() == null) processes.put(model.bpmnProcessId(), content);
      if (reading instanceof ProcessReader.Decisions(DecisionModel model, _)
          && model.rules() == null) decisions.put(model.id(), content);
    }
    var forecast = new RulesForecast(history, tenantId);
    forecast.add(PROCESS, List.copyOf(processes.keySet()), processes);
    forecast.add(DECISIONS, List.copyOf(decisions.keySet()), decisions);
    return forecast;
  }

  /// One search lists the versions of all models, unless they are too many.
  private void add(Kind kind, List<String> ids, Map<String, byte[]> contents) {
    if (ids.isEmpty()) return;
    Hits found =
        history.search(
            new Search(
                kind.entity,
                Condition.all(kind.id.in(ids), kind.tenantId.equalTo(tenantId)),
                List.of(new Order(kind.version, true)),
                Page.first(HistoryReader.MAX_ITEMS),
                false));
    if (ids.size() > 1 && (found.isCut() || found.hits().size() == HistoryReader.MAX_ITEMS)) {
      add(kind, ids.subList(0, ids.size() / 2), contents);
      add(kind, ids.subList(ids.size() / 2, ids.size()), contents);
      return;
    }
    contents.forEach(
        (id, content) -> {
          List<Hit> own =
              found.hits().stream().filter(hit -> text(kind.id, hit).equals(id)).toList();
          List<Hit> searched = searched(kind, own);
          ModelRules rules = rulesOf(kind, searched, content);
          if (rules != ModelRules.CURRENT) inherited.add(InheritedRules.of(id, content, rules));
          else if (!searched.isEmpty())
            replaced.add(VersionRules.of(kind.entity, searched.getFirst()));
        });
  }

  /// The default version, and then the newest ones; one hit for each file.
  ///
  /// @param versions the newest first
  private static List<Hit> searched(Kind kind, List<Hit> versions) {
    List<Hit> active = versions.stream().filter(hit -> !isDeleted(kind, hit)).toList();
    var byKey = new LinkedHashMap<Long, Hit>();
    Hit latest = Run.first(active, hit -> !Boolean.TRUE.equals(kind.isWithheld.of(hit)));
    if (latest != null) byKey.put(number(kind.key, latest), latest);
    for (Hit hit : active)
      if (number(kind.version, versions.getFirst()) - number(kind.version, hit)
          < ModelRules.SEARCHED_VERSIONS) byKey.putIfAbsent(number(kind.key, hit), hit);
    return List.copyOf(byKey.values());
  }

  private static boolean isDeleted(Kind kind, Hit version) {
    if (!kind.equals(PROCESS)) return false;
    ProcessDefinitionState state = ProcessDefinitionFields.STATE.of(version);
    return state != null && state != ProcessDefinitionState.ACTIVE;
  }

  /// Reads no file once only versions with the current rules are left.
  private ModelRules rulesOf(Kind kind, List<Hit> versions, byte[] content) {
    int end = versions.size();
    while (end > 0 && VersionRules.of(kind.entity, versions.get(end - 1)) == ModelRules.CURRENT)
      end--;
    for (Hit version : versions.subList(0, end))
      if (Arrays.equals(contentOf(kind, number(kind.key, version)), content))
        return VersionRules.of(kind.entity, version);
    return ModelRules.CURRENT;
  }

  private byte @Nullable [] contentOf(Kind kind, long key) {
    boolean isProcess = kind.equals(PROCESS);
    Hit hit = history.find(isProcess ? kind.entity : Entity.DECISION_REQUIREMENTS, key);
    if (hit == null) return null;
    return isProcess
        ? ProcessDefinitionFields.DEPLOYMENT.content(hit, ProcessDefinitionFields.XML)
        : DecisionRequirementsFields.DEPLOYMENT.content(hit, DecisionRequirementsFields.XML);
  }
}
