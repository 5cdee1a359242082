package io.skep.analysis.replay;

import static io.skep.analysis.past.HistoryReader.number;
import static io.skep.analysis.past.HistoryReader.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.analysis.past.HistoryReader;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.DecisionDefinitionFields;
import io.skep.domain.view.DecisionRequirementsFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds the default versions that the caller may read.
///
/// @param tenantId `null` for all of the caller's tenants
record DefaultVersions(HistoryReader history, @Nullable String tenantId) {
  /// Processes, decisions or forms.
  record Kind(
      Entity entity, TypedField<String> id, TypedField<String> tenant, TypedField<Boolean> latest) {
    static final Kind PROCESS =
        new Kind(
            Entity.PROCESS_DEFINITION,
            ProcessDefinitionFields.PROCESS_DEFINITION_ID,
            ProcessDefinitionFields.TENANT_ID,
            ProcessDefinitionFields.IS_LATEST_VERSION);
    static final Kind DECISION =
        new Kind(
            Entity.DECISION_DEFINITION,
            DecisionDefinitionFields.DECISION_DEFINITION_ID,
            DecisionDefinitionFields.TENANT_ID,
            DecisionDefinitionFields.IS_LATEST_VERSION);
    static final Kind FORM =
        new Kind(
            Entity.FORM, FormFields.FORM_ID, FormFields.TENANT_ID, FormFields.IS_LATEST_VERSION);
  }

  /// Whether any version has one of the IDs, also a staged one.
  boolean isDeployed(Kind kind, Collection<String> ids) {
    return !ids.isEmpty()
        && !history.first(kind.entity, where(kind, kind.id.in(List.copyOf(ids))), 1).isEmpty();
  }

  /// Up to [HistoryReader#MAX_ITEMS] of them.
  Set<String> ids(Kind kind) {
    return history
        .first(kind.entity, where(kind, kind.latest.equalTo(true)), HistoryReader.MAX_ITEMS)
        .stream()
        .map(hit -> text(kind.id, hit))
        .collect(Collectors.toSet());
  }

  /// The BPMN file; `null` if there is none.
  byte @Nullable [] process(String id) {
    Hit hit = find(Kind.PROCESS, id);
    return hit == null ? null : ModelLibrary.bytesOf(text(ProcessDefinitionFields.XML, hit));
  }

  /// The DMN file; `null` if there is none.
  byte @Nullable [] decision(String id) {
    Hit hit = find(Kind.DECISION, id);
    if (hit == null) return null;
    long key = number(DecisionDefinitionFields.DECISION_REQUIREMENTS_KEY, hit);
    Hit file = history.find(Entity.DECISION_REQUIREMENTS, key);
    return file == null ? null : ModelLibrary.bytesOf(text(DecisionRequirementsFields.XML, file));
  }

  /// The schema; `null` if there is none.
  byte @Nullable [] form(String id) {
    Hit hit = find(Kind.FORM, id);
    return hit == null ? null : text(FormFields.SCHEMA, hit).getBytes(UTF_8);
  }

  private @Nullable Hit find(Kind kind, String id) {
    Condition condition = where(kind, kind.id.equalTo(id), kind.latest.equalTo(true));
    List<Hit> hits =
        history.search(new Search(kind.entity, condition, List.of(), Page.first(1), true)).hits();
    return hits.isEmpty() ? null : hits.getFirst();
  }

  private Condition where(Kind kind, Condition... conditions) {
    var all = new ArrayList<>(List.of(conditions));
    if (tenantId != null) all.add(kind.tenant.equalTo(tenantId));
    return new Condition.All(all);
  }
}
