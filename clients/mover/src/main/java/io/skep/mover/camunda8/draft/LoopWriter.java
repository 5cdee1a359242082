package io.skep.mover.camunda8.draft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.mover.camunda8.draft.Visit.State;
import io.skep.mover.model.Node;
import io.skep.mover.source.Evaluator;
import io.skep.mover.source.Notes;

/// Writes the progress of multi-instance bodies and ad-hoc sub-processes.
final class LoopWriter {
  private final Evaluator evaluator;
  private final Notes notes;

  LoopWriter(Evaluator evaluator, Notes notes) {
    this.evaluator = evaluator;
    this.notes = notes;
  }

  void write(Visit visit, Node node, Model model, ObjectNode json) {
    if (visit.state != State.ACTIVE) return;
    if (visit.isBody()) body(visit, node, model, json);
    else if (visit.type.equals("AD_HOC_SUB_PROCESS")) adHoc(visit, node, json);
  }

  private void body(Visit body, Node node, Model model, ObjectNode json) {
    Loop loop = body.loop;
    JsonNode results = json.path("variables").path(Model.ofLoop(node, "outputCollection"));
    if (results instanceof ArrayNode list) addResults(loop, node, model, list);
    int started = loop.started;
    // The source may no longer have all children that have ended.
    for (Visit child : body.children()) started = Math.max(started, child.loopCounter());
    ObjectNode progress = json.putObject("multiInstance");
    if (!node.isSequential()) {
      started = Math.max(started, results.size());
      progress.put("size", started);
    } else if (loop.readsAgain) {
      progress.put("readsAgain", true);
    } else {
      items(body, node, model, progress, results);
    }
    progress.put("started", started).put("terminated", loop.terminated);
    progress.put("completed", Math.max(0, started - loop.terminated - body.children().size()));
  }

  private void items(Visit body, Node node, Model model, ObjectNode progress, JsonNode results) {
    String expression = Model.ofLoop(node, "inputCollection");
    Loop loop = body.loop;
    if (loop.items != null) {
      progress.set("items", loop.items);
    } else if (loop.itemsFrom == null) {
      // If the collection has another size now, the cluster refuses it.
      if (results.isArray()) progress.put("size", results.size());
      notes.workedOut(
          node.id(),
          "The remaining items, from the current variable values instead of the original ones");
    } else if (!loop.itemsFrom.equals(body.seenBy(expression))) {
      progress.set("items", Values.evaluate(expression, loop.itemsFrom, model.tenantId, evaluator));
      notes.workedOut(node.id(), "The items, from the variables as they were when the loop began");
    }
  }

  private void addResults(Loop loop, Node node, Model model, ArrayNode list) {
    String expression = Model.ofLoop(node, "outputElement");
    loop.resultsFrom.forEach(
        (at, variables) -> {
          if (!list.path(at).isNull()) return;
          JsonNode result = Values.evaluate(expression, variables, model.tenantId, evaluator);
          if (result.isNull()) return;
          list.set(at, result);
          notes.workedOut(node.id(), "The results of completed items, from their last variables");
        });
  }

  private void adHoc(Visit visit, Node node, ObjectNode json) {
    json.putObject("adHoc").put("completed", visit.loop.completed);
    if (visit.loop.completed > 0
        && node.tag().attribute("cancelRemainingInstances").equals("false")
        && node.tag().child("completionCondition") != null)
      notes.lost(
          node.id(),
          "Whether the completion condition was already met. It is evaluated again when the next activity ends");
  }
}
