package io.skep.analysis.replay;

import static io.skep.analysis.past.HistoryReader.number;
import static io.skep.analysis.past.HistoryReader.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.past.Past;
import io.skep.analysis.sandbox.DecisionsWithRules;
import io.skep.analysis.sandbox.ParsedModels;
import io.skep.analysis.scenario.InheritedRules;
import io.skep.analysis.scenario.ModelNames;
import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.LinkedFile;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.ProcessReader.Reading;
import io.skep.domain.expression.StaticText;
import io.skep.domain.limit.Footprint;
import io.skep.domain.search.Likeness;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.ClusterVariableFields;
import io.skep.domain.view.DecisionDefinitionFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.DecisionRequirementsFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VersionRules;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Loads and parses the deployed models that the instances of one request need.
///
/// To reproduce an instance, it gets the versions that it used. Otherwise it gets the default
/// versions, or those that their bindings select. Each model selects the rules of its version, and
/// each changed file those that a deployment would give it.
public final class ModelLibrary {
  /// How many versions of a process or decision are searched for a version tag.
  private static final int MAX_VERSIONS = 20;

  private static final Pattern CLUSTER_VARIABLE = Pattern.compile("camunda\\s*\\.\\s*vars");

  private enum Purpose {
    ORIGINAL,
    DEFAULT,
    CHANGED
  }

  /// What an instance has used.
  ///
  /// @param rootKey the version of its own process; 0 without an instance
  /// @param decisionKeys of decision requirements
  private record Selection(
      String tenantId,
      long rootKey,
      Set<Long> processKeys,
      Set<Long> decisionKeys,
      Set<String> decisionIds,
      Purpose purpose) {}

  /// @param deploymentKey 0 for any deployment
  private record Lookup(String tenantId, String id, String versionTag, long deploymentKey) {
    Lookup unbound() {
      return new Lookup(tenantId, id, "", 0);
    }
  }

  /// @param deploymentKey 0 if it is not known
  private record Version(long key, long deploymentKey) {}

  private final HistoryReader history;
  private final ProcessReader reader;
  private final ProcessReader mocks;
  private final ChangedFiles changes;
  private final Map<Selection, ModelSet> sets = new HashMap<>();
  private final Map<Long, Optional<ProcessModel>> processes = new HashMap<>();
  private final Map<Long, Optional<DecisionModel>> decisions = new HashMap<>();
  private final Map<Lookup, Optional<ProcessModel>> latestProcesses = new HashMap<>();
  private final Map<Lookup, Optional<DecisionModel>> latestDecisions = new HashMap<>();
  private final Map<String, List<CreateClusterVariable>> clusterVariables = new HashMap<>();
  private final Map<String, List<InheritedRules>> forecasts = new HashMap<>();

  /// By model, for the loaded versions whose files alone would get other rules.
  private final IdentityHashMap<Object, InheritedRules> inherited = new IdentityHashMap<>();

  /// By model.
  private final IdentityHashMap<Object, Version> versions = new IdentityHashMap<>();

  private final Share memory;
  private boolean needsClusterVariables;

  /// A library of the models that the reader's scope may read. It keeps them in the reader's
  /// memory.
  public ModelLibrary(HistoryReader history, ProcessReader reader) {
    this(history, reader, ChangedFiles.NONE);
  }

  ModelLibrary(HistoryReader history, ProcessReader reader, ChangedFiles changed) {
    memory = history.memory().part();
    this.history = history;
    this.reader = reader;
    mocks = new ParsedModels(reader);
    changes = changed;
    needsClusterVariables = changed.namesClusterVariables();
  }

  static boolean namesClusterVariables(String xml) {
    return CLUSTER_VARIABLE.matcher(xml).find();
  }

  /// The models in which an instance ran.
  ///
  /// @throws NotReplayable if one of its processes is not available
  ModelSet originalOf(Past past) {
    return select(past, Purpose.ORIGINAL);
  }

  /// The default versions, in which the instance would run now.
  ModelSet defaultsOf(Past past) {
    return select(past, Purpose.DEFAULT);
  }

  /// The same, but with the changed files in place of their deployed versions.
  ModelSet changedOf(Past past) {
    return select(past, Purpose.CHANGED);
  }

  /// The changed files, and the latest versions of what they call.
  ModelSet latestIn(String tenantId) {
    return new Assembly(new Selection(tenantId, 0, Set.of(), Set.of(), Set.of(), Purpose.CHANGED))
        .set;
  }

  /// The rules that the changed files would inherit if they were deployed now.
  List<InheritedRules> forecastIn(String tenantId) {
    return forecasts.computeIfAbsent(tenantId, _ -> RulesForecast.of(changes, tenantId, history));
  }

  /// What the files of the deployed models in a set need to run by the rules of their versions.
  List<InheritedRules> inheritedIn(ModelSet set) {
    return set.models().stream().map(inherited::get).filter(Objects::nonNull).toList();
  }

  /// The key of a deployed process of a set; 0 if the set has none with this ID.
  long definitionKeyIn(ModelSet set, String processId) {
    Version version = versions.get(set.process(processId));
    return version == null ? 0 : version.key();
  }

  /// What workers and mocks can refer to: the changed files, and the latest versions of the rest.
  /// Elements have names only in the changed files.
  ModelNames namesFor(Past past) {
    long own = past.process().definitionKey();
    ModelSet latest =
        new Assembly(
                new Selection(
                    tenantOf(past), own, Set.of(own), Set.of(), Set.of(), Purpose.CHANGED))
            .set;
    var descriptions = new HashMap<String, ModelDescription>();
    for (int i = 0; i < changes.files().size(); i++)
      if (changes.readings().get(i) instanceof ProcessReader.Readable readable)
        for (ProcessModel process : readable.processes())
          descriptions.put(
              ModelSet.nameOf(process.bpmnProcessId()),
              reader.describe(changes.files().get(i).content()));
    return new ModelNames(
        latest, latest.files(), file -> descriptions.get(file.name()), ModelLibrary::hint);
  }

  /// See [io.skep.analysis.scenario.ScenarioRun.Hints].
  static String hint(String typed, Collection<String> known) {
    String nearest = Likeness.nearest(typed, known);
    return nearest == null ? "" : " Did you mean '%s'?".formatted(nearest);
  }

  /// Their current values, if a model that has been loaded names any.
  List<CreateClusterVariable> clusterVariablesFor(Past past) {
    return clusterVariablesIn(tenantOf(past));
  }

  List<CreateClusterVariable> clusterVariablesIn(String tenantId) {
    return needsClusterVariables ? clusterVariables(tenantId) : List.of();
  }

  /// Whether a model that has been loaded may name a cluster variable that the scope may not read.
  /// The answer does not reveal whether there is one.
  boolean mayLackClusterVariables() {
    Grants grants = history.scope().grants();
    return needsClusterVariables
        && !grants.reach(ResourceType.CLUSTER_VARIABLE, PermissionType.READ).isAll();
  }

  static String tenantOf(Past past) {
    return text(ProcessInstanceFields.TENANT_ID, past.instance());
  }

  /// Empties the caches if they are large. For use between two instances.
  void trim() {
    if (memory.bytes() <= memory.limitBytes() / 4) return;
    List.of(sets, processes, decisions, latestProcesses, latestDecisions).forEach(Map::clear);
    inherited.clear();
    versions.clear();
    memory.clear();
  }

  private ModelSet select(Past past, Purpose purpose) {
    var processKeys = new TreeSet<Long>();
    var decisionKeys = new TreeSet<Long>();
    var decisionIds = new TreeSet<String>();
    for (Past each : past.withCalled()) {
      processKeys.add(each.process().definitionKey());
      for (Hit decision : each.decisions()) {
        decisionKeys.add(number(DecisionInstanceFields.DECISION_REQUIREMENTS_KEY, decision));
        decisionIds.add(text(DecisionInstanceFields.DECISION_DEFINITION_ID, decision));
      }
    }
    long rootKey = past.process().definitionKey();
    return sets.computeIfAbsent(
        new Selection(tenantOf(past), rootKey, processKeys, decisionKeys, decisionIds, purpose),
        each -> new Assembly(each).set);
  }

  private static NotReplayable unavailable() {
    return new NotReplayable(
        Obstacle.MODEL_UNAVAILABLE,
        "A process definition of the instance was deleted, or you may not read it.");
  }

  /// Collects the selected models, and what their elements refer to.
  private final class Assembly {
    private final ModelSet set = new ModelSet(mocks);
    private final ArrayDeque<ProcessModel> open = new ArrayDeque<>();
    private final Selection selection;
    private final String tenantId;

    /// Of the processes and decisions that no binding replaces: those that are reproduced or
    /// compared.
    private final Set<String> fixedIds = new HashSet<>();

    Assembly(Selection selection) {
      this.selection = selection;
      tenantId = selection.tenantId();
      if (selection.purpose() == Purpose.ORIGINAL) addUsed();
      else addDefaults();
      if (selection.purpose() == Purpose.CHANGED) {
        ChangedFiles given = changes.inheriting(forecastIn(tenantId));
        given.decisions().forEach(set::put);
        given.processes().forEach(set::put);
        if (selection.rootKey() == 0) open.addAll(given.processes());
      }
      for (long key : selection.processKeys())
        open.add(requireNonNull(set.process(used(key).bpmnProcessId())));
      for (var seen = new HashSet<ProcessModel>(); !open.isEmpty(); ) {
        ProcessModel process = open.remove();
        if (seen.add(process)) process.elements().forEach(element -> addOf(process, element));
      }
    }

    private ProcessModel used(long key) {
      return process(key).orElseThrow(ModelLibrary::unavailable);
    }

    private void addUsed() {
      set.put(used(selection.rootKey()));
      for (long key : selection.processKeys()) {
        ProcessModel process = used(key);
        fixedIds.add(process.bpmnProcessId());
        if (key == selection.rootKey()) continue;
        if (set.process(process.bpmnProcessId()) == null) set.put(process);
        else addOther(process);
      }
      fixedIds.addAll(selection.decisionIds());
      var requirementIds = new HashSet<String>();
      for (long key : selection.decisionKeys())
        decisions(key)
            .ifPresent(
                model -> {
                  if (requirementIds.add(model.id())
                      && model.decisions().stream().allMatch(d -> set.decision(d.id()) == null))
                    set.put(model);
                  else set.putOther(key, model);
                });
    }

    /// An expression may call what the instance has used. A model without a default version stays.
    private void addDefaults() {
      fixedIds.addAll(changes.ids());
      for (long key : selection.processKeys()) {
        ProcessModel process = used(key);
        set.put(processOf(unbound(process.bpmnProcessId())).orElse(process));
        if (key == selection.rootKey()) fixedIds.add(process.bpmnProcessId());
      }
      for (long key : selection.decisionKeys()) decisions(key).ifPresent(set::put);
      for (String id : selection.decisionIds()) decisionsOf(unbound(id)).ifPresent(set::put);
    }

    private Lookup unbound(String id) {
      return new Lookup(tenantId, id, "", 0);
    }

    /// A changed file is bound to the same deployment as the version that it replaces.
    private Lookup lookup(ProcessModel caller, String id, Binding binding) {
      if (binding.kind() != Binding.Kind.DEPLOYMENT || selection.rootKey() == 0)
        return new Lookup(tenantId, id, binding.versionTag(), 0);
      Version version = versions.get(caller);
      if (version == null)
        version = processOf(unbound(caller.bpmnProcessId())).map(versions::get).orElse(null);
      return new Lookup(tenantId, id, "", version == null ? 0 : version.deploymentKey());
    }

    private void addOf(ProcessModel process, Element element) {
      switch (element) {
        case CallActivity call when call.processId() instanceof StaticText id ->
            addProcess(lookup(process, id.text(), call.binding()));
        case DecisionTask task when task.decisionId() instanceof StaticText id ->
            addDecision(lookup(process, id.text(), task.binding()));
        // An expression may select what the files replace, so the other models need it too.
        case CallActivity _ -> changes.processIds().forEach(id -> addProcess(unbound(id)));
        case DecisionTask _ -> changes.decisionIds().forEach(id -> addDecision(unbound(id)));
        case NativeUserTask task -> addForm(task.assignment().form());
        case UserJobTask task -> addForm(task.assignment().form());
        case JobTask task -> {
          for (LinkedFile file : task.linked()) addDocument(file.kind(), file.id(), file.binding());
        }
        default -> {}
      }
    }

    private void addProcess(Lookup wanted) {
      boolean isFixed = fixedIds.contains(wanted.id());
      ProcessModel present = set.process(wanted.id());
      if (!isFixed && (present == null || !fits(wanted, present.versionTag())))
        processOf(wanted).ifPresent(set::put);
      if (set.process(wanted.id()) == null) processOf(wanted.unbound()).ifPresent(set::put);
      present = set.process(wanted.id());
      if (present != null) open.add(present);
      if (isFixed && (present == null || !hasTag(wanted, present.versionTag())))
        processOf(wanted).ifPresent(this::addOther);
    }

    private void addOther(ProcessModel process) {
      set.putOther(requireNonNull(versions.get(process)).key(), process);
      open.add(process);
    }

    private void addDecision(Lookup wanted) {
      DecisionModel.Decision present = set.decision(wanted.id());
      if (!fixedIds.contains(wanted.id())
          && (present == null || !fits(wanted, present.versionTag())))
        decisionsOf(wanted).filter(this::hasNoFixedDecision).ifPresent(set::put);
      if (set.decision(wanted.id()) == null)
        decisionsOf(wanted.unbound())
            .filter(model -> selection.purpose() == Purpose.DEFAULT || hasNoFixedDecision(model))
            .ifPresent(set::put);
      present = set.decision(wanted.id());
      if (present != null && !hasTag(wanted, present.versionTag()))
        decisionsOf(wanted)
            .ifPresent(model -> set.putOther(requireNonNull(versions.get(model)).key(), model));
    }

    private boolean hasNoFixedDecision(DecisionModel model) {
      return model.decisions().stream().noneMatch(each -> fixedIds.contains(each.id()));
    }

    private static boolean fits(Lookup wanted, String versionTag) {
      return wanted.deploymentKey() == 0 && hasTag(wanted, versionTag);
    }

    private void addForm(Assignment.@Nullable Form form) {
      if (form != null && form.binding() != null)
        addDocument(ResourceKind.FORM, form.reference(), form.binding());
    }

    private void addDocument(ResourceKind kind, Expression id, Binding binding) {
      if (id instanceof StaticText)
        set.put(new ProcessReader.Document(kind, id.text(), binding.versionTag()));
    }
  }

  private static boolean hasTag(Lookup wanted, String versionTag) {
    return wanted.versionTag().isEmpty() || wanted.versionTag().equals(versionTag);
  }

  private Optional<ProcessModel> processOf(Lookup wanted) {
    return latestProcesses.computeIfAbsent(wanted, this::findProcess);
  }

  private Optional<DecisionModel> decisionsOf(Lookup wanted) {
    return latestDecisions.computeIfAbsent(wanted, this::findDecision);
  }

  private Optional<ProcessModel> findProcess(Lookup wanted) {
    Condition version =
        wanted.deploymentKey() != 0
            ? ProcessDefinitionFields.DEPLOYMENT_KEY.equalTo(wanted.deploymentKey())
            : wanted.versionTag().isEmpty()
                ? ProcessDefinitionFields.IS_LATEST_VERSION.equalTo(true)
                : ProcessDefinitionFields.VERSION_TAG.equalTo(wanted.versionTag());
    Condition condition =
        Condition.all(
            ProcessDefinitionFields.PROCESS_DEFINITION_ID.equalTo(wanted.id()),
            ProcessDefinitionFields.TENANT_ID.equalTo(wanted.tenantId()),
            version);
    List<Hit> found = newest(Entity.PROCESS_DEFINITION, condition, ProcessDefinitionFields.VERSION);
    return withheldLast(found, ProcessDefinitionFields.IS_WITHHELD).stream()
        .findFirst()
        .flatMap(hit -> process(hit.id()));
  }

  private Optional<DecisionModel> findDecision(Lookup wanted) {
    Condition condition =
        Condition.all(
            DecisionDefinitionFields.DECISION_DEFINITION_ID.equalTo(wanted.id()),
            DecisionDefinitionFields.TENANT_ID.equalTo(wanted.tenantId()),
            decisionVersions(wanted));
    List<Hit> found =
        newest(Entity.DECISION_DEFINITION, condition, DecisionDefinitionFields.VERSION);
    for (Hit version : withheldLast(found, DecisionDefinitionFields.IS_WITHHELD)) {
      Optional<DecisionModel> model =
          decisions(number(DecisionDefinitionFields.DECISION_REQUIREMENTS_KEY, version));
      if (model.stream()
          .flatMap(each -> each.decisions().stream())
          .anyMatch(each -> each.id().equals(wanted.id()) && hasTag(wanted, each.versionTag())))
        return model;
    }
    return Optional.empty();
  }

  private Condition decisionVersions(Lookup wanted) {
    if (wanted.deploymentKey() == 0)
      return wanted.versionTag().isEmpty()
          ? DecisionDefinitionFields.IS_LATEST_VERSION.equalTo(true)
          : Condition.ALWAYS;
    List<Hit> files =
        history.first(
            Entity.DECISION_REQUIREMENTS,
            DecisionRequirementsFields.DEPLOYMENT_KEY.equalTo(wanted.deploymentKey()),
            HistoryReader.MAX_ITEMS);
    return DecisionDefinitionFields.DECISION_REQUIREMENTS_KEY.in(
        files.stream().map(Hit::id).toList());
  }

  private <M> M remember(M model, long key, long deploymentKey) {
    versions.put(model, new Version(key, deploymentKey));
    return model;
  }

  private List<Hit> newest(Entity entity, Condition condition, TypedField<Long> by) {
    List<Order> order = List.of(new Order(by, true));
    return history
        .search(new Search(entity, condition, order, Page.first(MAX_VERSIONS), false))
        .hits();
  }

  /// As in the engine, a tag means a staged or rolled-back version only if no other has it.
  private static List<Hit> withheldLast(List<Hit> versions, TypedField<Boolean> isWithheld) {
    return versions.stream()
        .sorted(Comparator.comparing((Hit hit) -> Boolean.TRUE.equals(isWithheld.of(hit))))
        .toList();
  }

  /// A deployed process; empty if it was deleted, or the scope may not read it.
  ///
  /// @throws NotReplayable if it does not fit into the memory
  public Optional<ProcessModel> process(long key) {
    return processes.computeIfAbsent(
        key,
        _ -> {
          Hit hit = history.find(Entity.PROCESS_DEFINITION, key);
          if (hit == null) return Optional.empty();
          String id = ProcessDefinitionFields.PROCESS_DEFINITION_ID.of(hit);
          return parse("model.bpmn", text(ProcessDefinitionFields.XML, hit))
                  instanceof ProcessReader.Readable file
              ? file.processes().stream()
                  .filter(p -> p.bpmnProcessId().equals(id))
                  .findFirst()
                  .map(p -> withRules(p, hit))
                  .map(p -> remember(p, key, number(ProcessDefinitionFields.DEPLOYMENT_KEY, hit)))
              : Optional.empty();
        });
  }

  private ProcessModel withRules(ProcessModel model, Hit version) {
    ModelRules rules = VersionRules.of(Entity.PROCESS_DEFINITION, version);
    if (rules == requireNonNullElse(model.rules(), ModelRules.CURRENT)) return model;
    ProcessModel ruled = model.withRules(rules);
    byte[] file = ProcessDefinitionFields.DEPLOYMENT.content(version, ProcessDefinitionFields.XML);
    inherited.put(ruled, InheritedRules.of(model.bpmnProcessId(), file, rules));
    return ruled;
  }

  private DecisionModel withRules(DecisionModel model, Hit version) {
    ModelRules rules = VersionRules.of(Entity.DECISION_REQUIREMENTS, version);
    if (rules == requireNonNullElse(model.rules(), ModelRules.CURRENT)) return model;
    var ruled = new DecisionsWithRules(model, rules);
    byte[] file =
        DecisionRequirementsFields.DEPLOYMENT.content(version, DecisionRequirementsFields.XML);
    inherited.put(ruled, InheritedRules.of(model.id(), file, rules));
    return ruled;
  }

  /// The names and other descriptive parts of a deployed process, which are read again for each
  /// call.
  ///
  /// @return `null` if [#process] is empty
  /// @throws NotReplayable if it does not fit into the memory
  public @Nullable ModelDescription description(long key) {
    Hit hit = process(key).isEmpty() ? null : history.find(Entity.PROCESS_DEFINITION, key);
    return hit == null ? null : reader.describe(text(ProcessDefinitionFields.XML, hit));
  }

  private Optional<DecisionModel> decisions(long key) {
    return decisions.computeIfAbsent(
        key,
        _ -> {
          Hit hit = history.find(Entity.DECISION_REQUIREMENTS, key);
          return hit != null
                  && parse("model.dmn", text(DecisionRequirementsFields.XML, hit))
                      instanceof ProcessReader.Decisions(DecisionModel model, _)
              ? Optional.of(remember(withRules(model, hit), key, 0))
              : Optional.empty();
        });
  }

  /// The history has decoded the file, so its declaration may name the wrong encoding.
  static byte[] bytesOf(String xml) {
    return xml.replaceFirst("^\uFEFF?<\\?xml[^>]*\\?>", "").getBytes(UTF_8);
  }

  private Reading parse(String name, String xml) {
    needsClusterVariables |= namesClusterVariables(xml);
    var file = new Resource(name, bytesOf(xml));
    if (Footprint.ofFiles(List.of(file)) > memory.limitBytes()) throw NotReplayable.tooLarge();
    if (!memory.tryTake(Footprint.ofModels(file))) throw NotReplayable.tooLarge();
    return reader.read(name, file.content());
  }

  /// The current cluster variables that a tenant sees and the scope may read. Its own have the
  /// default tenant's ID.
  ///
  /// @throws NotReplayable if they do not fit into the memory
  public List<CreateClusterVariable> clusterVariables(String tenantId) {
    return clusterVariables.computeIfAbsent(tenantId, this::readClusterVariables);
  }

  private List<CreateClusterVariable> readClusterVariables(String tenantId) {
    Condition visible =
        new Condition.Any(
            List.of(
                ClusterVariableFields.TENANT_ID.exists(false),
                ClusterVariableFields.TENANT_ID.equalTo(tenantId)));
    var commands = new ArrayList<CreateClusterVariable>();
    for (Hit hit : history.page(Entity.CLUSTER_VARIABLE, visible, HistoryReader.MAX_ITEMS, true))
      commands.add(
          new CreateClusterVariable(
              text(ClusterVariableFields.NAME, hit),
              text(ClusterVariableFields.VALUE, hit).getBytes(UTF_8),
              ClusterVariableFields.TENANT_ID.of(hit) == null ? "" : Tenants.DEFAULT));
    return commands;
  }
}
