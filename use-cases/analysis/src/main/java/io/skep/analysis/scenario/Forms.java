package io.skep.analysis.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.analysis.form.FormComponent;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.encoding.SavedText;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.StartForm;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonSyntaxException;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the forms of a run, and checks that they still have the fields that a user filled in.
public record Forms(Sandbox sandbox, ModelNames names) {
  private static final String HEADER = "io.camunda.zeebe:formKey";
  private static final String EMBEDDED = "camunda-forms:bpmn:";

  /// The linked form of a job or user task; `null` if it has none.
  public @Nullable DeployedResource linkedTo(Waiting task) {
    Job job = sandbox.state().jobs().get(task.key());
    long key =
        job == null
            ? sandbox.state().userTasks().get(task.key()).details().formKey()
            : formKeyOf(job);
    return key < 0 ? null : sandbox.state().resources().get(key);
  }

  /// -1 unless the job is that of a user task with a linked form.
  private static long formKeyOf(Job job) {
    if (!(job.place().element() instanceof UserJobTask task)) return -1;
    Assignment.Form form = task.assignment().form();
    JsonObject headers = job.origin().headers();
    int index = headers.indexOf(HEADER);
    if (form == null || form.binding() == null || index < 0) return -1;
    return Long.parseLong(Json.unquote(headers.value(index)));
  }

  /// @throws StepFailure if the task's form lacks one of the fields
  void require(Waiting task, List<String> fields) {
    if (fields.isEmpty()) return;
    String owner = "'%s'".formatted(task.label(names));
    DeployedResource linked = linkedTo(task);
    if (linked != null) {
      require(owner, linked.resource().content(), fields);
      return;
    }
    Place place = sandbox.state().elements().get(task.elementInstanceKey()).place();
    ModelDescription model = names.descriptionOf(place.definition().bpmnProcessId());
    if (model == null) return;
    String schema =
        model
            .formKey(place.element().id())
            .filter(key -> key.startsWith(EMBEDDED))
            .flatMap(key -> model.embeddedForm(key.substring(EMBEDDED.length())))
            .orElseThrow(() -> noForm(owner, fields));
    require(owner, schema.getBytes(UTF_8), fields);
  }

  /// @throws StepFailure if the start form of the process lacks one of the fields
  void requireAtStart(String processId, List<String> fields) {
    ModelDescription model = names.descriptionOf(processId);
    if (fields.isEmpty() || model == null) return;
    String owner = "the start event";
    StartForm form = model.startForm(processId).orElseThrow(() -> noForm(owner, fields));
    if (!form.embeddedSchema().isEmpty()) {
      require(owner, form.embeddedSchema().getBytes(UTF_8), fields);
      return;
    }
    DeployedResource linked =
        sandbox.state().resources().latest(ResourceKind.FORM, form.id(), Tenants.DEFAULT);
    // A start needs no form, so a run does not take one from the cluster.
    if (linked != null) require(owner, linked.resource().content(), fields);
  }

  private static StepFailure noForm(String owner, List<String> fields) {
    return new StepFailure(
        "Expected %s to have a form with %s, but it has no form"
            .formatted(owner, Checks.quoted(fields)));
  }

  private static void require(String owner, byte[] schema, List<String> wanted) {
    JsonObject form;
    try {
      form = JsonObject.parse(SavedText.jsonInUtf8(schema));
    } catch (JsonSyntaxException _) {
      // In a replay, a placeholder stands for a deployed form.
      return;
    }
    var fields = new LinkedHashSet<String>();
    for (FormComponent each : FormComponent.allOf(form))
      if (!each.isContainer() && !each.key().isEmpty() && !each.isDisabled())
        fields.add(each.fullKey());
    List<String> missing = wanted.stream().filter(one -> !fields.contains(one)).toList();
    if (missing.isEmpty()) return;
    throw new StepFailure(
        "Expected the form of %s to have the %s %s, but it has %s"
            .formatted(
                owner,
                missing.size() == 1 ? "field" : "fields",
                Checks.quoted(missing),
                fields.isEmpty() ? "none" : Checks.quoted(List.copyOf(fields))));
  }
}
