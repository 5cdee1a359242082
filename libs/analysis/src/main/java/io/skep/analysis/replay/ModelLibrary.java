package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.analysis.memory.AnalysisMemory;
import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.domain.engine.Command;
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
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.ProcessReader.Reading;
import io.skep.domain.expression.StaticText;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.view.ClusterVariableFields;
import io.skep.domain.view.DecisionDefinitionFields;
import io.skep.domain.view.DecisionRequirementsFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Loads and parses the deployed models that the instances of one request need.
///
/// An instance gets the versions that it used. For a process or decision that it did not reach, it
/// gets the latest version.
final class ModelLibrary {
  /// How many versions of a decision are searched for a version tag.
  private static final int MAX_VERSIONS = 20;

  private static final int MAX_CLUSTER_VARIABLES = 1_000;
  private static final Pattern CLUSTER_VARIABLE = Pattern.compile("camunda\\s*\\.\\s*vars");

  private record Selection(
      String tenantId, Set<Long> processKeys, Set<Long> decisionKeys, boolean isChanged) {}

  private record Lookup(String tenantId, String id, String versionTag) {}

  private final Searches searches;
  private final ProcessReader reader;
  private final List<Reading> changes;
  private final Map<Selection, ModelSet> sets = new HashMap<>();
  private final Map<Long, Optional<ProcessModel>> processes = new HashMap<>();
  private final Map<Long, Optional<DecisionModel>> decisions = new HashMap<>();
  private final Map<Lookup, Optional<ProcessModel>> latestProcesses = new HashMap<>();
  private final Map<Lookup, Optional<DecisionModel>> latestDecisions = new HashMap<>();
  private final Map<String, List<Command>> clusterVariables = new HashMap<>();
  private final Share memory;
  private boolean needsClusterVariables;

  /// @param memory an empty share for the caches
  ModelLibrary(Searches searches, ProcessReader reader, ChangedFiles changed, Share memory) {
    this.memory = memory;
    this.searches = searches;
    this.reader = reader;
    this.changes = changed.readings();
    needsClusterVariables = changed.namesClusterVariables();
  }

  static boolean namesClusterVariables(String xml) {
    return CLUSTER_VARIABLE.matcher(xml).find();
  }

  /// The models in which an instance ran.
  ///
  /// @throws NotReplayable if one of its processes is not available
  ModelSet originalOf(Past past) {
    return select(past, false);
  }

  /// The same, but with the changed files in place of their deployed versions.
  ModelSet changedOf(Past past) {
    return select(past, true);
  }

  /// The key of the version of a process in which an instance ran; 0 if it did not call it.
  long definitionKeyOf(Past past, String processId) {
    for (long key : past.definitionKeys)
      if (process(key).filter(each -> each.bpmnProcessId().equals(processId)).isPresent())
        return key;
    return 0;
  }

  /// Empties the caches if they are large. For use between two instances.
  void trim() {
    if (memory.bytes() <= memory.limitBytes() / 4) return;
    List.of(sets, processes, decisions, latestProcesses, latestDecisions, clusterVariables)
        .forEach(Map::clear);
    memory.clear();
  }

  private ModelSet select(Past past, boolean isChanged) {
    String tenantId = PastReader.text(ProcessInstanceFields.TENANT_ID, past.instance);
    return sets.computeIfAbsent(
        new Selection(tenantId, past.definitionKeys, past.decisionRequirementsKeys, isChanged),
        this::assemble);
  }

  private ModelSet assemble(Selection selection) {
    var set = new ModelSet();
    var open = new ArrayDeque<String>();
    for (long key : selection.processKeys()) {
      ProcessModel process = process(key).orElseThrow(ModelLibrary::unavailable);
      set.put(process);
      open.add(process.bpmnProcessId());
    }
    for (long key : selection.decisionKeys()) decisions(key).ifPresent(set::put);
    List<Reading> given = selection.isChanged() ? changes : List.of();
    var givenIds = new HashSet<String>();
    for (Reading reading : given) {
      if (reading instanceof ProcessReader.Decisions(DecisionModel model)) {
        set.put(model);
        model.decisions().forEach(decision -> givenIds.add(decision.id()));
      } else if (reading instanceof ProcessReader.Readable readable) {
        readable.processes().forEach(set::put);
        readable.processes().forEach(process -> givenIds.add(process.bpmnProcessId()));
      }
    }
    var references = new References(set, selection.tenantId(), givenIds, open);
    for (var seen = new HashSet<String>(); !open.isEmpty(); ) {
      ProcessModel process = set.process(open.remove());
      if (process != null && seen.add(process.bpmnProcessId()))
        process.elements().forEach(references::addOf);
    }
    if (needsClusterVariables)
      set.useClusterVariables(
          clusterVariables.computeIfAbsent(selection.tenantId(), this::readClusterVariables));
    return set;
  }

  private static NotReplayable unavailable() {
    return new NotReplayable(
        Obstacle.MODEL_UNAVAILABLE,
        "A process definition of the instance was deleted, or you may not read it.");
  }

  /// Adds what elements refer to.
  private final class References {
    private final ModelSet set;
    private final String tenantId;
    private final Set<String> givenIds;
    private final ArrayDeque<String> open;

    /// @param givenIds of the processes and decisions in the changed files, which always stay
    /// @param open takes the IDs of called processes
    References(ModelSet set, String tenantId, Set<String> givenIds, ArrayDeque<String> open) {
      this.set = set;
      this.tenantId = tenantId;
      this.givenIds = givenIds;
      this.open = open;
    }

    void addOf(Element element) {
      switch (element) {
        case CallActivity call when call.processId() instanceof StaticText id ->
            addProcess(new Lookup(tenantId, id.text(), call.binding().versionTag()));
        case DecisionTask task when task.decisionId() instanceof StaticText id ->
            addDecision(new Lookup(tenantId, id.text(), task.binding().versionTag()));
        case NativeUserTask task -> addForm(task.assignment().form());
        case UserJobTask task -> addForm(task.assignment().form());
        case JobTask task -> {
          for (LinkedFile file : task.linked()) addDocument(file.kind(), file.id(), file.binding());
        }
        default -> {}
      }
    }

    private void addProcess(Lookup wanted) {
      ProcessModel present = set.process(wanted.id());
      if (present == null || !fits(wanted, present.versionTag()))
        latestProcesses.computeIfAbsent(wanted, ModelLibrary.this::findProcess).ifPresent(set::put);
      open.add(wanted.id());
    }

    private void addDecision(Lookup wanted) {
      DecisionModel.Decision present = set.decision(wanted.id());
      if (present != null && fits(wanted, present.versionTag())) return;
      latestDecisions
          .computeIfAbsent(wanted, ModelLibrary.this::findDecision)
          .filter(model -> model.decisions().stream().noneMatch(d -> givenIds.contains(d.id())))
          .ifPresent(set::put);
    }

    private boolean fits(Lookup wanted, String versionTag) {
      return givenIds.contains(wanted.id()) || hasTag(wanted, versionTag);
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

  private Optional<ProcessModel> findProcess(Lookup wanted) {
    Condition condition =
        Condition.all(
            ProcessDefinitionFields.PROCESS_DEFINITION_ID.equalTo(wanted.id()),
            ProcessDefinitionFields.TENANT_ID.equalTo(wanted.tenantId()),
            wanted.versionTag().isEmpty()
                ? ProcessDefinitionFields.IS_LATEST_VERSION.equalTo(true)
                : ProcessDefinitionFields.VERSION_TAG.equalTo(wanted.versionTag()));
    return newest(Entity.PROCESS_DEFINITION, condition, ProcessDefinitionFields.VERSION, 1).stream()
        .findFirst()
        .flatMap(hit -> process(hit.id()));
  }

  private Optional<DecisionModel> findDecision(Lookup wanted) {
    Condition condition =
        Condition.all(
            DecisionDefinitionFields.DECISION_DEFINITION_ID.equalTo(wanted.id()),
            DecisionDefinitionFields.TENANT_ID.equalTo(wanted.tenantId()));
    for (Hit version :
        newest(
            Entity.DECISION_DEFINITION,
            condition,
            DecisionDefinitionFields.VERSION,
            MAX_VERSIONS)) {
      Optional<DecisionModel> model =
          decisions(PastReader.number(DecisionDefinitionFields.DECISION_REQUIREMENTS_KEY, version));
      if (model.stream()
          .flatMap(each -> each.decisions().stream())
          .anyMatch(each -> each.id().equals(wanted.id()) && hasTag(wanted, each.versionTag())))
        return model;
    }
    return Optional.empty();
  }

  private List<Hit> newest(Entity entity, Condition condition, TypedField<Long> by, int limit) {
    return searches.page(entity, condition, List.of(new Order(by, true)), Page.first(limit)).hits();
  }

  private Optional<ProcessModel> process(long key) {
    return processes.computeIfAbsent(
        key,
        _ -> {
          Hit hit =
              find(Entity.PROCESS_DEFINITION, ProcessDefinitionFields.PROCESS_DEFINITION_KEY, key);
          if (hit == null) return Optional.empty();
          String id = ProcessDefinitionFields.PROCESS_DEFINITION_ID.of(hit);
          return parse("model.bpmn", PastReader.text(ProcessDefinitionFields.XML, hit))
                  instanceof ProcessReader.Readable file
              ? file.processes().stream().filter(p -> p.bpmnProcessId().equals(id)).findFirst()
              : Optional.empty();
        });
  }

  private Optional<DecisionModel> decisions(long key) {
    return decisions.computeIfAbsent(
        key,
        _ -> {
          Hit hit =
              find(
                  Entity.DECISION_REQUIREMENTS,
                  DecisionRequirementsFields.DECISION_REQUIREMENTS_KEY,
                  key);
          return hit != null
                  && parse("model.dmn", PastReader.text(DecisionRequirementsFields.XML, hit))
                      instanceof ProcessReader.Decisions(DecisionModel model)
              ? Optional.of(model)
              : Optional.empty();
        });
  }

  private @Nullable Hit find(Entity entity, TypedField<Long> field, long key) {
    List<Hit> hits = searches.page(entity, field.equalTo(key), List.of(), Page.first(1)).hits();
    return hits.isEmpty() ? null : hits.getFirst();
  }

  private Reading parse(String name, String xml) {
    needsClusterVariables |= namesClusterVariables(xml);
    // The history has decoded the file, so its declaration may name the wrong encoding.
    var file = new Resource(name, xml.replaceFirst("^\uFEFF?<\\?xml[^>]*\\?>", "").getBytes(UTF_8));
    if (Footprint.ofFiles(List.of(file)) > memory.limitBytes()) throw NotReplayable.tooLarge();
    take(Footprint.ofModels(file));
    return reader.read(name, file.content());
  }

  private void take(long bytes) {
    if (!memory.tryTake(bytes)) throw NotReplayable.tooLarge();
  }

  /// Their current values, because the history has no others.
  private List<Command> readClusterVariables(String tenantId) {
    Condition visible =
        new Condition.Any(
            List.of(
                ClusterVariableFields.TENANT_ID.exists(false),
                ClusterVariableFields.TENANT_ID.equalTo(tenantId)));
    var commands = new ArrayList<Command>();
    for (Hit hit :
        searches
            .page(Entity.CLUSTER_VARIABLE, visible, List.of(), Page.first(MAX_CLUSTER_VARIABLES))
            .hits()) {
      take(AnalysisMemory.bytesOf(hit));
      commands.add(
          new CreateClusterVariable(
              PastReader.text(ClusterVariableFields.NAME, hit),
              PastReader.text(ClusterVariableFields.VALUE, hit).getBytes(UTF_8),
              ClusterVariableFields.TENANT_ID.of(hit) == null ? "" : Tenants.DEFAULT,
              false,
              JsonObject.empty()));
    }
    return commands;
  }
}
