package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.ProcessReader.Decisions;
import io.skep.domain.expression.ProcessReader.Document;
import io.skep.domain.expression.ProcessReader.Objection;
import io.skep.domain.expression.ProcessReader.Readable;
import io.skep.domain.expression.ProcessReader.RulesObjection;
import io.skep.domain.expression.ProcessReader.Unreadable;
import io.skep.domain.expression.StaticText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The parsed files of a deployment and their validation errors, before versions and keys are
/// assigned.
final class DeploymentFiles {
  private final List<NewProcess> processes = new ArrayList<>();
  private final List<NewResource> resources = new ArrayList<>();
  private final StringBuilder problems = new StringBuilder();
  private final List<RulesObjection> underRules = new ArrayList<>();
  private boolean isLater;
  private boolean belongTogether;

  /// The files by the kind and ID of each definition in them, to detect duplicates.
  private final Map<String, Resource> taken = new LinkedHashMap<>();

  private DeploymentFiles() {}

  /// @param sharesFile see [ProcessDefinition#sharesFile]
  record NewProcess(ProcessModel model, Resource file, boolean sharesFile) {}

  /// @param decisions `null` unless the file is a DMN file
  record NewResource(
      ResourceKind kind, String id, String versionTag, DecisionModel decisions, Resource file) {}

  static DeploymentFiles read(List<Resource> files, RulesChoice rules, Turn turn) {
    var read = new DeploymentFiles();
    for (Resource file : files) read.add(file, turn);
    if (!turn.replays(Replayed.RULES_BY_ENTRY))
      read.resources.forEach(resource -> read.checkDecisions(resource, rules, turn));
    if (!turn.replays(Replayed.UNCHECKED_DEPLOYMENT_BINDINGS) && read.problems.isEmpty())
      read.processes.forEach(read::checkBindings);
    for (NewProcess process : read.processes) read.checkConstants(process, rules, turn);
    return read;
  }

  /// A file that inherits earlier rules stays deployable, because applications deploy their files
  /// at every start.
  private void checkDecisions(NewResource resource, RulesChoice rules, Turn turn) {
    if (resource.decisions() == null) return;
    String objections = resource.decisions().objections(turn.rulesOf(rules.of(resource)));
    if (!objections.isEmpty()) refuse(resource.file(), objections);
  }

  private void checkBindings(NewProcess process) {
    for (DeploymentBindings.Reference bound : DeploymentBindings.of(process.model())) {
      belongTogether = true;
      if (!(bound.id() instanceof StaticText id)
          || taken.containsKey(nameOf(bound.kind(), id.text()))) continue;
      refuse(
          process.file(),
          "Expected %s '%s' in this deployment, since element '%s' has the binding type 'deployment', but no file has it. Deploy them together, or choose another binding type."
              .formatted(bound.kind(), id.text(), bound.elementId()));
    }
  }

  private void checkConstants(NewProcess process, RulesChoice rules, Turn turn) {
    for (RulesObjection objection : underRules) {
      if (!objection.bpmnProcessId().equals(process.model().bpmnProcessId())) continue;
      boolean isStandard = turn.rulesOf(rules.of(process)).has(Feature.STANDARD_EXPRESSIONS);
      if (isStandard == objection.isStandard()) refuse(process.file(), objection.text());
    }
  }

  private static String nameOf(String kind, String id) {
    return kind + " id '" + id + "'";
  }

  /// Whether any of the processes has a reference with the binding type `deployment`.
  boolean belongTogether() {
    return belongTogether;
  }

  private void add(Resource file, Turn turn) {
    if (turn.replays(Replayed.ONLY_BASIC_BPMN) && !FormerResourceNames.accepts(file.name())) {
      refuse(file, "unknown resource type, expected a name that ends with .bpmn or .xml");
      return;
    }
    if (turn.replays(Replayed.NO_TEXT_FILES) && ResourceNames.ending(file.name()).equals("txt")) {
      refuse(
          file,
          "unknown resource type, expected a name that ends with .bpmn, .dmn, .form or anything but .txt");
      return;
    }
    switch (turn.reader().read(file.name(), file.content())) {
      case Unreadable(String text, int sinceLogic) -> {
        // Unlike a rejection, a fault takes no position, so a replay has to meet it again.
        if (turn.logicVersion() < sinceLogic) throw new IllegalArgumentException(text);
        refuse(file, text);
      }
      case Readable(var models, var objections, int sinceLogic, var objectionsUnderRules) -> {
        underRules.addAll(objectionsUnderRules);
        for (Objection objection : objections)
          if (turn.logicVersion() >= objection.sinceLogic()) refuse(file, objection.text());
        isLater |= turn.logicVersion() < sinceLogic;
        Resource cached = turn.reader().share(file);
        for (ProcessModel model : models) {
          isLater |= hasUnknownTimeoutLimit(model, turn);
          take("process", model.bpmnProcessId(), file);
          processes.add(new NewProcess(model, cached, Deployments.shareFile(models, turn)));
        }
      }
      case Decisions(var model, var objections) -> {
        for (Objection objection : objections)
          if (turn.logicVersion() >= objection.sinceLogic()) refuse(file, objection.text());
        for (var decision : model.decisions()) take("decision", decision.id(), file);
        add(new NewResource(ResourceKind.DECISION_REQUIREMENTS, model.id(), "", model, file));
      }
      case Document(ResourceKind kind, String id, String versionTag, int sinceLogic) -> {
        isLater |= turn.logicVersion() < sinceLogic;
        add(new NewResource(kind, id, versionTag, null, file));
      }
    }
  }

  /// Release 0.3 refused the property as unknown. Earlier ones ignored all retry properties.
  private static boolean hasUnknownTimeoutLimit(ProcessModel model, Turn turn) {
    if (!turn.replays(Replayed.UNCOUNTED_JOB_TIMEOUTS) || turn.replays(Replayed.NO_RETRY_POLICIES))
      return false;
    return model.elements().stream()
        .map(element -> model.retryPolicy(element.id()))
        .anyMatch(policy -> policy != null && policy.maxTimeouts() > 0);
  }

  private void refuse(Resource file, String text) {
    problems.append("\n'").append(file.name()).append("': ").append(text);
  }

  private void add(NewResource resource) {
    take(resource.kind().label(), resource.id(), resource.file());
    resources.add(resource);
  }

  private void take(String kind, String id, Resource file) {
    Resource other = taken.putIfAbsent(nameOf(kind, id), file);
    if (other == null) return;
    problems.append(
        "\nDuplicated %s id in resources '%s' and '%s': '%s'"
            .formatted(kind, other.name(), file.name(), id));
  }

  /// Whether a file requires a later logic version than the turn has.
  boolean isLater() {
    return isLater;
  }

  /// The validation errors, for the user; empty if the files can be deployed.
  String problems() {
    return problems.toString();
  }

  /// In the order of the files.
  List<NewProcess> processes() {
    return processes;
  }

  /// In the order of the files.
  List<NewResource> resources() {
    return resources;
  }
}
