package io.skep.analysis.explain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.skep.analysis.past.ElementRun;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.DecisionInstanceState;
import io.skep.domain.view.value.IncidentErrorType;
import io.skep.port.in.query.InstanceExplanations.Cause;
import io.skep.port.in.query.InstanceExplanations.Fact;
import io.skep.port.in.query.InstanceExplanations.ReadState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Says why an element has an incident, and which values were involved.
///
/// @param findings those of the element; empty if the caller may not read the model
record IncidentCauses(InstanceView view, ElementRun run, List<Finding> findings) {
  static final int MAX_FACTS = 20;
  private static final int LARGEST_VARIABLES = 3;

  static IncidentErrorType typeOf(Hit incident) {
    return requireNonNullElse(
        IncidentFields.ERROR_TYPE.of(incident), IncidentErrorType.UNSPECIFIED);
  }

  Cause of(Hit incident) {
    IncidentErrorType type = typeOf(incident);
    var expressions =
        new ExpressionCauses(
            view.models().elementOf(run), findings.stream().filter(Finding::isComputed).toList());
    ExpressionCauses.Diagnosis diagnosis =
        switch (type) {
          case CONDITION_ERROR -> expressions.ofConditions(gateway());
          case IO_MAPPING_ERROR, EXTRACT_VALUE_ERROR -> expressions.ofFailure();
          default -> null;
        };
    if (diagnosis == null) {
      var facts = new ArrayList<Fact>();
      addJob(incident, facts);
      addFactsOf(type, facts);
      expressions.addFaultyInputs(facts);
      if (IncidentFields.JOB_KEY.of(incident) == null) expressions.addExpressions(facts);
      diagnosis = new ExpressionCauses.Diagnosis(sentenceOf(type), facts, List.of(), false);
    }
    return new Cause(
        incident.id(),
        type,
        diagnosis.text(),
        diagnosis.facts().stream().distinct().limit(MAX_FACTS).toList(),
        diagnosis.flowIds(),
        diagnosis.coversMessage());
  }

  private String gateway() {
    ProcessModel model = view.models().of(run);
    Element element = view.models().elementOf(run);
    return model == null || element == null
        ? run.elementId()
        : view.models().namesOf(run, model).phrase(element);
  }

  /// For an incident without a known faulty expression.
  static String sentenceOf(IncidentErrorType type) {
    return switch (type) {
      case IO_MAPPING_ERROR -> "An input or output mapping failed.";
      case CONDITION_ERROR, EXTRACT_VALUE_ERROR ->
          "An expression has a result that the element cannot use.";
      case CALLED_ELEMENT_ERROR -> unavailable("start the process");
      case CALLED_DECISION_ERROR -> unavailable("find the decision");
      case FORM_NOT_FOUND -> unavailable("find the form");
      case RESOURCE_NOT_FOUND -> unavailable("find a linked resource");
      case DECISION_EVALUATION_ERROR -> "The evaluation of the decision failed.";
      case JOB_NO_RETRIES -> "The job failed and has no retries left.";
      case EXECUTION_LISTENER_NO_RETRIES ->
          "The job of an execution listener failed and has no retries left.";
      case TASK_LISTENER_NO_RETRIES -> "The job of a task listener failed and has no retries left.";
      case AD_HOC_SUB_PROCESS_NO_RETRIES ->
          "The job of the ad-hoc sub-process failed and has no retries left.";
      case UNHANDLED_ERROR_EVENT -> "No boundary event or event sub-process catches the error.";
      case SECRET_RESOLUTION_ERROR -> "The job refers to a secret that could not be resolved.";
      case MESSAGE_SIZE_EXCEEDED -> "The variables exceed a size limit.";
      case UNKNOWN, UNSPECIFIED ->
          "The instance was stopped by a limit or an internal error, or was imported with this incident. The message says which.";
    };
  }

  private static String unavailable(String action) {
    return "The engine could not %s. Check its ID, its version binding and that it is deployed."
        .formatted(action);
  }

  /// The label of the expression that names what an incident is about; empty if there is none.
  static String subjectOf(IncidentErrorType type) {
    return switch (type) {
      case CALLED_ELEMENT_ERROR -> "Called process";
      case CALLED_DECISION_ERROR -> "Called decision";
      case FORM_NOT_FOUND -> "Form";
      case RESOURCE_NOT_FOUND -> "Linked resource";
      case UNHANDLED_ERROR_EVENT -> "Error code";
      case UNKNOWN, UNSPECIFIED -> "Signal name";
      default -> "";
    };
  }

  private void addFactsOf(IncidentErrorType type, List<Fact> facts) {
    addResults(subjectOf(type), facts);
    Hit instance = view.past().instance();
    switch (type) {
      case CALLED_ELEMENT_ERROR, CALLED_DECISION_ERROR, FORM_NOT_FOUND, RESOURCE_NOT_FOUND ->
          add(facts, "Tenant", ProcessInstanceFields.TENANT_ID.of(instance));
      case DECISION_EVALUATION_ERROR -> addDecisions(facts);
      case SECRET_RESOLUTION_ERROR -> addSecrets(facts);
      case MESSAGE_SIZE_EXCEEDED -> addLargestVariables(facts);
      case UNKNOWN, UNSPECIFIED -> {
        add(facts, "Imported from", ProcessInstanceFields.IMPORT_SOURCE.of(instance));
        addMostRepeated(facts);
      }
      default -> {}
    }
  }

  private void addResults(String label, List<Fact> facts) {
    for (Finding each : findings)
      if (each.slot().label().equals(label)) add(facts, label, each.evaluated().result());
  }

  private void addJob(Hit incident, List<Fact> facts) {
    Long key = IncidentFields.JOB_KEY.of(incident);
    Hit job = key == null ? null : view.reader().find(Entity.JOB, key);
    if (job == null) return;
    add(facts, "Job type", JobFields.TYPE.of(job));
    add(facts, "Worker", JobFields.WORKER.of(job));
    add(facts, "Error code", JobFields.ERROR_CODE.of(job));
    Long failures = JobFields.FAILURE_COUNT.of(job);
    if (failures != null && failures > 0) add(facts, "Failed attempts", failures.toString());
  }

  private void addSecrets(List<Fact> facts) {
    findings.stream()
        .flatMap(each -> each.evaluated().reads().stream())
        .filter(read -> read.state() == ReadState.SECRET)
        .distinct()
        .forEach(read -> add(facts, "Secret", read.name()));
  }

  private void addDecisions(List<Fact> facts) {
    Condition failed =
        Condition.all(
            DecisionInstanceFields.PROCESS_INSTANCE_KEY.equalTo(view.past().instance().id()),
            DecisionInstanceFields.ELEMENT_INSTANCE_KEY.equalTo(run.key()),
            DecisionInstanceFields.STATE.equalTo(DecisionInstanceState.FAILED));
    List<Hit> found = view.reader().page(Entity.DECISION_INSTANCE, failed, 100, true);
    if (found.isEmpty()) return;
    Hit decision = found.getLast();
    add(facts, "Decision", DecisionInstanceFields.DECISION_DEFINITION_ID.of(decision));
    // An input is an expression, so its value may come from a masked variable.
    boolean isMasked = visible().values().stream().anyMatch(this::isMasked);
    String inputs = requireNonNullElse(DecisionInstanceFields.EVALUATED_INPUTS.of(decision), "[]");
    for (byte[] json : JsonArray.items(inputs.getBytes(UTF_8))) {
      JsonObject input = JsonObject.parse(json);
      String value = isMasked ? MaskedVariables.MASK : member(input, "inputValue");
      add(facts, ("Input " + member(input, "inputName")).strip(), value);
    }
  }

  private boolean isMasked(VariableVersion version) {
    MaskedVariables masked = view.reader().scope().masked();
    return masked.has(version.name()) || version.isCopyOf(masked);
  }

  private static String member(JsonObject object, String name) {
    byte[] value = object.value(object.indexOf(name));
    return Arrays.equals(value, Json.nullValue()) ? "" : Json.unquote(value);
  }

  private void addLargestVariables(List<Fact> facts) {
    record Size(String name, int characters) {}
    visible().values().stream()
        .filter(each -> !isMasked(each))
        .sorted(Comparator.comparingInt(each -> -each.text().length()))
        .limit(MAX_FACTS)
        .map(
            each ->
                new Size(
                    each.name(), requireNonNullElse(each.readWhole(view.reader()), "").length()))
        .sorted(Comparator.comparingInt(Size::characters).reversed())
        .limit(LARGEST_VARIABLES)
        .forEach(
            size ->
                add(
                    facts,
                    "Size of " + size.name,
                    String.format(Locale.ROOT, "%,d characters", size.characters)));
  }

  private void addMostRepeated(List<Fact> facts) {
    view.past().runs().values().stream()
        .collect(Collectors.groupingBy(ElementRun::elementId, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .filter(each -> each.getValue() > 1)
        .max(Map.Entry.comparingByValue())
        .ifPresent(
            most ->
                add(
                    facts,
                    "Most repeated element",
                    "%s, %d times".formatted(titleOf(most.getKey()), most.getValue())));
  }

  private String titleOf(String elementId) {
    return view.past().runs().values().stream()
        .filter(each -> each.elementId().equals(elementId))
        .findFirst()
        .map(view.models()::titleOf)
        .orElse(elementId);
  }

  private Map<String, VariableVersion> visible() {
    return view.timeline().visible(run, _ -> true);
  }

  static void add(List<Fact> facts, String name, @Nullable String value) {
    if (value != null && !value.isEmpty()) facts.add(new Fact(name, Reads.abbreviated(value)));
  }
}
