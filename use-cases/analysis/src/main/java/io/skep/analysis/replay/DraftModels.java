package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.analysis.sandbox.ParsedModels;
import io.skep.analysis.scenario.InheritedRules;
import io.skep.analysis.scenario.ModelNames;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.process.decision.Decisions;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.view.Entity;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.field.Condition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What the sandbox of a draft deploys, and its reader: the files that `skep test` would deploy,
/// and the latest readable versions of what they refer to but lack.
public final class DraftModels implements ProcessReader {
  private static final String DEPLOYED = "skep:deployed/";

  /// A process, decision or form.
  private record Definition(String kind, String id) {
    @Override
    public String toString() {
      return "%s '%s'".formatted(kind, id);
    }
  }

  private final Draft draft;
  private final ParsedModels parsed;
  private final List<Resource> files = new ArrayList<>();
  private final Set<Definition> given = new HashSet<>();

  /// By the names of their placeholders.
  private final Map<String, Reading> deployed = new HashMap<>();

  private final List<String> deployedNames = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<CreateClusterVariable> clusterVariables;
  private final List<InheritedRules> inherited = new ArrayList<>();
  private final ModelNames names;

  /// @throws io.skep.domain.search.QueryRejectedException if a deployment would refuse the first
  ///   file, or the files together
  public DraftModels(Draft draft) {
    this.draft = draft;
    parsed = new ParsedModels(draft.reader());
    draft.files().forEach(this::addGiven);
    ChangedFiles changes =
        ChangedFiles.parse(List.copyOf(files), parsed, draft, draft.history(), draft.tenantId());
    var library = new ModelLibrary(draft.history(), draft.reader(), changes);
    ModelSet latest = library.latestIn(draft.tenantId());
    inherited.addAll(library.forecastIn(draft.tenantId()));
    inherited.addAll(library.inheritedIn(latest));
    for (Resource file : latest.files())
      addDeployed(file, latest.read(file.name(), file.content()));
    clusterVariables = library.clusterVariablesIn(draft.tenantId());
    if (library.mayLackClusterVariables())
      warnings.add("Cluster variables that you may not read are null in this run");
    names = new ModelNames(this, files, this::descriptionOf, ModelLibrary::hint);
  }

  private void addGiven(Resource file) {
    boolean isDraft = files.isEmpty();
    if (!isDraft && parsed.isSketch(file)) return;
    Reading reading = parsed.read(file.name(), file.content());
    List<Definition> definitions = definitionsOf(reading);
    Definition repeated = definitions.stream().filter(given::contains).findFirst().orElse(null);
    boolean isInvalid =
        reading instanceof Unreadable
            || (reading instanceof Readable model && !model.objections().isEmpty())
            || (reading instanceof Decisions(var decisions, _)
                && !decisions.objections().isEmpty()
                && !inheritsRules(file, reading));
    if (isInvalid && !isDraft)
      warnings.add("%s is left out, because it cannot be deployed".formatted(file.name()));
    else if (repeated != null)
      warnings.add(
          "%s is left out, because another file has the %s too. They cannot be deployed or tested together"
              .formatted(file.name(), repeated));
    else {
      files.add(file);
      given.addAll(definitions);
    }
  }

  private boolean inheritsRules(Resource file, Reading reading) {
    var alone = new ChangedFiles(List.of(file), List.of(reading), false);
    return !RulesForecast.of(alone, draft.tenantId(), draft.history()).isEmpty();
  }

  private void addDeployed(Resource placeholder, Reading reading) {
    List<Definition> definitions = definitionsOf(reading);
    if (definitions.stream().anyMatch(given::contains)) return;
    byte[] content = placeholder.content();
    if (reading instanceof Document form && form.kind() == ResourceKind.FORM) {
      // The library assumes that forms exist, but a run must raise the incident of a missing one.
      // It also checks the fields that a step fills in.
      String schema = schemaOf(form.id());
      if (schema == null) return;
      content = schema.getBytes(UTF_8);
    }
    files.add(new Resource(DEPLOYED + placeholder.name(), content));
    deployed.put(files.getLast().name(), reading);
    definitions.forEach(one -> deployedNames.add(one.toString()));
  }

  private @Nullable String schemaOf(String id) {
    Condition condition =
        Condition.all(
            FormFields.FORM_ID.equalTo(id),
            FormFields.TENANT_ID.equalTo(draft.tenantId()),
            FormFields.IS_LATEST_VERSION.equalTo(true));
    var found = draft.history().page(Entity.FORM, condition, 1, true);
    return found.isEmpty() ? null : FormFields.SCHEMA.of(found.getFirst());
  }

  private static List<Definition> definitionsOf(Reading reading) {
    return switch (reading) {
      case Readable file ->
          file.processes().stream()
              .map(one -> new Definition("process", one.bpmnProcessId()))
              .toList();
      case Decisions(var model, _) ->
          model.decisions().stream().map(one -> new Definition("decision", one.id())).toList();
      case Document file ->
          List.of(
              new Definition(file.kind() == ResourceKind.FORM ? "form" : "resource", file.id()));
      case Unreadable _ -> List.of();
    };
  }

  private @Nullable ModelDescription descriptionOf(Resource file) {
    try {
      return deployed.containsKey(file.name()) ? null : parsed.describe(file.content());
    } catch (UnsupportedOperationException _) {
      return null;
    }
  }

  @Override
  public Reading read(String resourceName, byte[] content) {
    Reading own = deployed.get(resourceName);
    if (own != null) return own;
    return InheritedRules.apply(inherited, content, parsed.read(resourceName, content));
  }

  @Override
  public Expression readExpression(String text) {
    return parsed.readExpression(text);
  }

  /// Everything to deploy. Only this reader can read the files that stand for deployed models.
  public List<Resource> files() {
    return files;
  }

  /// What a scenario can refer to. Elements of deployed models have no names.
  public ModelNames names() {
    return names;
  }

  /// Those that the caller may read; empty if no model uses any. The tenant's own have the default
  /// tenant's ID.
  public List<CreateClusterVariable> clusterVariables() {
    return clusterVariables;
  }

  /// For the models that run by the rules of a deployed version with the same bytes.
  public List<InheritedRules> inheritedRules() {
    return inherited;
  }

  /// What comes from the cluster, such as `process 'shipping'`.
  public List<String> deployedNames() {
    return deployedNames;
  }

  /// A sentence for each file that is left out, and one if cluster variables may be.
  public List<String> warnings() {
    return warnings;
  }
}
