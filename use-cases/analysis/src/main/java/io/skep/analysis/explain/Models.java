package io.skep.analysis.explain;

import io.skep.analysis.past.ElementRun;
import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.replay.ModelLibrary;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.element.task.ScriptTask;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The models that the elements of one instance ran in, compiled when they are first needed.
final class Models {
  /// Has what the caller may read.
  final ModelLibrary library;

  /// Steps and incidents need the instance's own definitions, for any caller.
  private final ModelLibrary parts;

  private final HistoryReader partsReader;
  private final Map<Long, ElementNames> names = new HashMap<>();
  private final Map<Long, List<Hit>> versions = new HashMap<>();

  Models(HistoryReader reader, Hit instance, ProcessReader language) {
    library = new ModelLibrary(reader, language);
    TenantScope wider = PermissionBypass.toPartsOf(instance, reader.scope());
    partsReader = new HistoryReader(reader.queries(), wider, reader.memory());
    parts = new ModelLibrary(partsReader, language);
  }

  /// The process definition without its file; `null` if it was deleted from the history.
  @Nullable Hit versionOf(ElementRun run) {
    Condition own = ProcessDefinitionFields.PROCESS_DEFINITION_KEY.equalTo(run.definitionKey());
    List<Hit> found =
        versions.computeIfAbsent(
            run.definitionKey(), _ -> partsReader.first(Entity.PROCESS_DEFINITION, own, 1));
    return found.isEmpty() ? null : found.getFirst();
  }

  /// `null` if the definition was deleted from the history.
  @Nullable ProcessModel of(ElementRun run) {
    return library
        .process(run.definitionKey())
        .or(() -> parts.process(run.definitionKey()))
        .orElse(null);
  }

  @Nullable Element elementOf(ElementRun run) {
    ProcessModel model = of(run);
    if (model == null) return null;
    if (run.scopeKey() == 0) return model.root();
    Element element = model.find(run.elementId());
    return element instanceof MultiInstance loop
            && run.type() != BpmnElementType.MULTI_INSTANCE_BODY
        ? model.element(loop.inner())
        : element;
  }

  /// Only IDs, if the caller may not read the model of the element.
  ElementNames namesOf(ElementRun run, ProcessModel model) {
    return names.computeIfAbsent(
        run.definitionKey(), key -> new ElementNames(model, () -> library.description(key)));
  }

  /// See [ElementNames#title].
  String titleOf(ElementRun run) {
    ProcessModel model = of(run);
    Element element = elementOf(run);
    return model == null || element == null ? run.elementId() : namesOf(run, model).title(element);
  }

  /// The multi-instance of which this is one iteration.
  @Nullable MultiInstance loopOf(ElementRun run) {
    ProcessModel model = run.type() == BpmnElementType.MULTI_INSTANCE_BODY ? null : of(run);
    return model != null && model.find(run.elementId()) instanceof MultiInstance loop ? loop : null;
  }

  /// Whether a local variable is one that a multi-instance gives to each iteration.
  boolean isOfLoop(ElementRun run, String name) {
    MultiInstance loop = loopOf(run);
    return loop != null
        && List.of("loopCounter", loop.item(), loop.resultVariable()).contains(name);
  }

  /// Whether the element creates a local variable of this name when it starts.
  boolean isInput(ElementRun run, String name) {
    Element element = elementOf(run);
    if (element == null) return false;
    return isOfLoop(run, name)
        || name.equals(element.results())
        || sets(element.node().inputs(), name);
  }

  /// Whether the model names this variable as a result of the element.
  boolean isOutput(ElementRun run, String name) {
    Element element = elementOf(run);
    if (element == null) return false;
    if (element.node().outputs() != null) return sets(element.node().outputs(), name);
    return name.equals(element.results())
        || (element instanceof ScriptTask script && name.equals(script.resultVariable()))
        || (element instanceof DecisionTask task && name.equals(task.resultVariable()));
  }

  private static boolean sets(@Nullable Expression mappings, String name) {
    return mappings != null
        && mappings.mappings().stream().anyMatch(each -> each.target().getFirst().equals(name));
  }
}
