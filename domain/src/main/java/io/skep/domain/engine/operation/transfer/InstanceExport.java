package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.trace.InstanceTrace;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.element.AfterEndings;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Iterations;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstances;
import io.skep.domain.engine.process.message.StartLockTable;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Exports a running root instance, with the instances that it has called, as JSON. Reads the state
/// between two turns, and changes nothing.
public final class InstanceExport {
  /// The JSON nesting depth within one element.
  private static final int OWN_DEPTH = 6;

  /// A lower bound for the size of an element, without its variables.
  private static final int LEAST_ELEMENT_BYTES = 50;

  private final State state;
  private final int maxBytes;
  private final PartExport parts;
  private final StepExport steps;
  private final Set<String> processIds = new LinkedHashSet<>();
  private long bytes;

  private InstanceExport(State state, int maxBytes) {
    this.state = state;
    this.maxBytes = maxBytes;
    parts = new PartExport(state);
    steps = new StepExport(state);
  }

  /// Returns the exported instance, or why it cannot be exported.
  ///
  /// @param source the name of this cluster in the result
  /// @param maxBytes the size limit of the result
  public static Export of(State state, long key, String source, int maxBytes) {
    var result = new ArrayList<Export>(1);
    // Evicts the instance again if it was on disk, because callers export all instances in a row.
    state.aggregates().visit(key, _ -> result.add(ofLoaded(state, key, source, maxBytes)));
    return result.isEmpty() ? missing(key) : result.getFirst();
  }

  private static Export missing(long key) {
    return new Export("", List.of(), JsonObject.empty(), notFound(key));
  }

  private static Export ofLoaded(State state, long key, String source, int maxBytes) {
    ElementInstance root = state.elements().get(key);
    if (root == null || root.scopeKey() != 0) return missing(key);
    var export = new InstanceExport(state, maxBytes);
    JsonObject instance = JsonObject.empty();
    Rejection refusal = null;
    try {
      instance = export.root(root, source);
    } catch (NotExportable e) {
      refusal = e.of(key);
    }
    String tenantId = root.definition().tenantId();
    return new Export(tenantId, List.copyOf(export.processIds), instance, refusal);
  }

  /// The rejection for an instance that is not running, or belongs to another tenant.
  public static Rejection notFound(long key) {
    return new NotExportable(Reason.NOT_FOUND, "no such instance is running").of(key);
  }

  private JsonObject root(ElementInstance root, String source) {
    processIds.add(root.definition().bpmnProcessId());
    if (root.callerKey() != 0)
      throw new NotExportable(
          Reason.INVALID_ARGUMENT,
          "it was called by another instance: export the root instance, which includes it");
    var out =
        new Members()
            .number("formatVersion", Imports.FORMAT_VERSION)
            .text("source", source)
            .text("tenantId", root.definition().tenantId())
            .flag("exact", true);
    StartLockTable.Subject lock = state.startLocks().heldBy(root.key());
    if (lock != null) out.text("startCorrelationKey", lock.correlationKey());
    InstanceTrace trace = root.trace();
    if (trace != null)
      out.text(TraceContext.PARENT_HEADER, trace.context().traceparent())
          .text(TraceContext.STATE_HEADER, trace.context().state());
    process(root, out, 1);
    JsonObject instance = out.list("steps", steps.pending()).build();
    bytes = 0;
    count(instance.text().length);
    return instance;
  }

  private void count(long more) {
    bytes += more;
    if (bytes > maxBytes)
      throw new NotExportable(
          Reason.INVALID_ARGUMENT,
          "it has more than the %d bytes of a message: raise maxMessageSize here and where it is imported"
              .formatted(maxBytes));
  }

  private Members process(ElementInstance root, Members out, int depth) {
    processIds.add(root.definition().bpmnProcessId());
    InstanceDetails details = root.details();
    out.id(root.key())
        .members(
            "process",
            new Members()
                .text("id", root.definition().bpmnProcessId())
                .number("version", root.definition().version()))
        .text("businessId", details.businessId())
        .texts("tags", details.tags())
        .texts("terminateAfter", details.lastElementIds())
        .text("startedBy", root.startedBy())
        .flag("suspended", root.isSuspended());
    element(root, out, depth);
    steps.stopped(root, out);
    NoteTransfer.export(root, out);
    return out;
  }

  private Members element(ElementInstance self, Members out, int depth) {
    if (depth + OWN_DEPTH > Given.MAX_DEPTH)
      throw new NotExportable(
          Reason.INVALID_ARGUMENT, "its calls and scopes are nested deeper than the format allows");
    count(LEAST_ELEMENT_BYTES);
    steps.know(self);
    if (!self.isActive()) out.text("state", Stage.of(self.state()).name());
    if (self.startedAtMs() > 0) out.time("startedAt", self.startedAtMs());
    if (MultiInstances.isIteration(self)) out.number("loopCounter", self.iterationIndex() + 1L);
    out.object("variables", variables(self));
    progress(self, out);
    endings(self, out);
    parts.write(self, out);
    out.list("tokens", tokens(self));
    var children = new ArrayList<JsonObject>();
    for (long key = self.firstChild(); key != 0; ) {
      ElementInstance child = state.elements().get(key);
      var named =
          new Members()
              .id(key)
              .text("elementId", child.element().id())
              .text("type", child.element().type().name());
      children.add(element(child, named, depth + 2).build());
      key = child.nextSibling();
    }
    long called = self.calledKey();
    if (called != 0)
      state
          .aggregates()
          .visit(
              called,
              _ ->
                  out.members(
                      "called", process(state.elements().get(called), new Members(), depth + 1)));
    return out.list("children", children);
  }

  private JsonObject variables(ElementInstance self) {
    VariableScope scope = state.variables().get(self.key());
    var object = new JsonObject.Builder();
    for (int i = 0; scope != null && i < scope.size(); i++) {
      count(scope.length(i));
      object.append(scope.name(i), scope.value(i));
    }
    return object.build();
  }

  private void progress(ElementInstance self, Members out) {
    Iterations loop = self.iterations();
    if (loop == null) return;
    var progress = new Members().number("completed", loop.completed());
    progress.flag("conditionMet", loop.ends());
    if (loop.items() != null) count(loop.items().length);
    ContainerTransfer.of(self.element()).export(loop, progress, out);
  }

  private static void endings(ElementInstance self, Members out) {
    if (self.listener() >= 0) out.number("listener", self.listener());
    out.flag("outputsMapped", self.isUncounted()).flag("usesSecrets", self.secretPlaces() != null);
    if (self.state() == ElementState.ACTIVATING && self.occurredWith() != null)
      out.json("occurredWith", self.occurredWith().text());
    if (self.awaitedEnding() >= 0)
      out.members(
          self.isInterrupted() ? "interruptedBy" : "endedBy",
          new Members()
              .text("elementId", self.definition().model().element(self.awaitedEnding()).id())
              .object("variables", self.endedWith()));
    if (!self.isInterrupted() && self.afterEndings() != AfterEndings.UNKNOWN)
      out.text("afterEndings", self.afterEndings().name());
  }

  private static List<JsonObject> tokens(ElementInstance scope) {
    ProcessModel model = scope.definition().model();
    long[] counts = scope.tokensAtJoins();
    var tokens = new ArrayList<JsonObject>();
    for (int i = 0; i < counts.length; i += 2) {
      Flow flow = model.flows().get((int) counts[i]);
      tokens.add(
          new Members()
              .text("gatewayId", model.element(flow.target()).id())
              .text("flowId", flow.id())
              .number("count", counts[i + 1])
              .build());
    }
    return tokens;
  }
}
