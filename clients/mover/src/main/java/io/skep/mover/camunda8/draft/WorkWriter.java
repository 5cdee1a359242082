package io.skep.mover.camunda8.draft;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.mover.camunda8.draft.Visit.State;
import io.skep.mover.model.Node;
import io.skep.mover.model.Tag;
import io.skep.mover.source.Evaluator;
import io.skep.mover.source.Notes;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// Writes the job, the user task and the execution listener of an element.
final class WorkWriter {
  private final Library library;
  private final Evaluator evaluator;
  private final Notes notes;

  WorkWriter(Library library, Evaluator evaluator, Notes notes) {
    this.library = library;
    this.evaluator = evaluator;
    this.notes = notes;
  }

  void write(Visit visit, Node node, Model model, ObjectNode json) {
    if (visit.job != null) job(visit.job, json.putObject("job"));
    if (visit.task != null) task(visit.task, visit, node, model, json.putObject("userTask"));
    if (node.isMultiInstance()) return;
    if (visit.state == State.ACTIVATING) listener("start", visit, node, json);
    if (visit.state == State.COMPLETING) listener("end", visit, node, json);
  }

  private void job(Job job, ObjectNode json) {
    json.put("id", Long.toString(job.key())).put("kind", job.kind());
    if (!job.type().isEmpty()) json.put("type", job.type());
    json.put("retries", job.retries());
    if (job.priority().isInt()) json.set("priority", job.priority());
    if (job.retryAtMs() > 0) json.put("retryAt", job.retryAtMs());
    if (job.isListener() || !job.headers().isObject()) return;
    json.set("headers", job.headers());
    ObjectNode form = library.form(job.headers().path(Job.HEADER + "formKey").asLong(-1));
    if (form != null) json.set("form", form);
  }

  private void task(Task task, Visit visit, Node node, Model model, ObjectNode json) {
    json.put("id", Long.toString(task.key())).put("createdAt", task.createdAtMs());
    json.setAll(task.attributes());
    ObjectNode form = library.form(task.formKey());
    if (form != null) json.set("form", form);
    if (!task.externalForm().isEmpty()) json.put("externalForm", task.externalForm());
    if (task.change() == null) return;
    ObjectNode change = task.change().deepCopy();
    json.set("change", change);
    Values.unmasked(change.path("variables"));
    if (!change.path("event").asText().equals("CREATING")) return;
    // The model's assignee gets the task when it is created, with listeners of its own.
    String assignee = Model.extension(node, "assignmentDefinition", "assignee");
    if (assignee.isEmpty()) return;
    String name =
        Values.evaluate(assignee, visit.seenBy(assignee), model.tenantId, evaluator).asText("");
    if (name.isEmpty()) return;
    change.put("assignee", name);
    json.remove("assignee");
    if (change.get("to") instanceof ObjectNode to) to.remove("assignee");
    notes.workedOut(node.id(), "The task's assignment, from the model");
  }

  /// By how many have answered: a listener's job type may be an expression.
  private static void listener(String event, Visit visit, Node node, ObjectNode json) {
    int done = visit.doneJobs.getOrDefault(event.toUpperCase(Locale.ROOT) + "_LISTENER", 0);
    if (done == 0) return;
    List<Tag> all = node.tag().all("extensionElements", "executionListeners", "executionListener");
    int next =
        IntStream.range(0, all.size())
            .filter(i -> all.get(i).attribute("eventType").equals(event))
            .skip(done)
            .findFirst()
            .orElse(all.size());
    if (next < all.size() || visit.job == null) json.put("listener", next);
  }
}
