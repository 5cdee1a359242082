package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.BpmnModelInstance;
import io.camunda.zeebe.model.bpmn.instance.Process;
import io.skep.adapter.bpmn.model.xml.BpmnXml;
import io.skep.adapter.bpmn.model.xml.DocumentedOrder;
import io.skep.adapter.bpmn.model.xml.UnreadableModelException;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ProcessReader.Objection;
import io.skep.domain.expression.ProcessReader.Readable;
import io.skep.domain.expression.ProcessReader.Reading;
import io.skep.domain.expression.ProcessReader.Unreadable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.camunda.bpm.model.xml.ModelException;

/// Reads the executable processes of a BPMN file. What lies beside them (pools, lanes, drawings,
/// processes that are not executable) has no meaning here and may be anything.
public final class BpmnFile {
  private BpmnFile() {}

  /// As [#read(byte[])], and asks for the limits of each expression that it evaluates.
  public static Reading read(byte[] content, Supplier<HeapLimits> limits) {
    return ScopedValue.where(NoVariables.LIMITS, limits).call(() -> read(content));
  }

  public static Reading read(byte[] content) {
    try {
      return readInEitherOrder(content);
    } catch (ClassCastException | ModelException e) {
      // The library resolves references with casts.
      return new Unreadable(WrongReferences.explain(e, content));
    } catch (StackOverflowError e) {
      return new Unreadable("Expected elements to be nested less deeply");
    }
  }

  private static Reading readInEitherOrder(byte[] content) {
    try {
      return read(BpmnXml.parse(content), content, 1);
    } catch (UnreadableModelException e) {
      BpmnModelInstance model = DocumentedOrder.parse(content);
      if (model != null) return read(model, content, 2);
      String faults = faultsAgainstSchema(content);
      return new Unreadable(faults.isEmpty() ? e.getMessage() : faults);
    }
  }

  /// @param sinceLogic the first logic version of the engine that can parse the file
  private static Reading read(BpmnModelInstance model, byte[] content, int sinceLogic) {
    var problems = new Problems();
    List<ProcessOutline> outlines = outlines(model, problems);
    if (outlines.isEmpty()) return new Unreadable(problems.text(content));
    if (!problems.isEmpty()) problems.noteBroken();
    boolean wereFlowsUnlisted = DesignChecks.listFlows(outlines, problems);
    List<ProcessModel> processes = compile(model, outlines, problems);

    Problems sinceLogic2 = problems.sinceLogic2();
    for (var outline : outlines) problems.check(() -> Extensions.checkThrown(outline, sinceLogic2));
    for (var outline : outlines) EnumAttributes.checkNamespaces(outline, sinceLogic2);
    var foreign = new Problems();
    ForeignExtensions.check(BpmnXml.root(model), foreign);
    if (!problems.isEmpty()) {
      // That a model is for another engine explains the rest.
      foreign.addAll(problems);
      foreign.addAll(sinceLogic2);
      return new Unreadable(ConversionHint.before(foreign.text(content), BpmnXml.root(model)));
    }

    var objections = new ArrayList<Objection>();
    if (!foreign.isEmpty())
      objections.add(
          new Objection(3, ConversionHint.before(foreign.text(content), BpmnXml.root(model))));
    if (!sinceLogic2.isEmpty()) objections.add(new Objection(2, sinceLogic2.text(content)));
    Problems secrets = misplacedSecrets(outlines);
    if (!secrets.isEmpty())
      objections.add(new Objection(Replayed.NO_SECRETS.replacedInLogic(), secrets.text(content)));
    var retries = new Problems();
    for (var outline : outlines) RetryReader.read(outline, retries);
    if (!retries.isEmpty())
      objections.add(
          new Objection(Replayed.NO_RETRY_POLICIES.replacedInLogic(), retries.text(content)));
    var camunda7 = new Problems();
    for (var outline : outlines) Camunda7Reader.read(outline, camunda7);
    if (!camunda7.isEmpty())
      objections.add(
          new Objection(Replayed.NO_CAMUNDA7_VARIABLES.replacedInLogic(), camunda7.text(content)));
    var summaries = new Problems();
    for (var outline : outlines) SummaryReader.check(outline, summaries);
    if (!summaries.isEmpty())
      objections.add(
          new Objection(Replayed.NO_TASK_SUMMARIES.replacedInLogic(), summaries.text(content)));
    var rules = new Problems();
    for (var outline : outlines) RulesReader.read(outline, rules);
    if (!rules.isEmpty())
      objections.add(new Objection(Replayed.RULES_BY_ENTRY.replacedInLogic(), rules.text(content)));
    var targetTimes = new Problems();
    for (var outline : outlines) TargetTimeCheck.check(outline, targetTimes);
    if (!targetTimes.isEmpty())
      objections.add(
          new Objection(
              Replayed.UNCHECKED_TARGET_TIMES.replacedInLogic(), targetTimes.text(content)));
    int firstLogic = firstLogic(outlines, wereFlowsUnlisted, sinceLogic);
    return new Readable(processes, objections, firstLogic, problems.underRules(content));
  }

  /// The first logic version that takes the file.
  private static int firstLogic(
      List<ProcessOutline> outlines, boolean wereFlowsUnlisted, int parsedSince) {
    if (outlines.stream().anyMatch(ProcessOutline::hasFlowsOutsideTheirScope))
      return Replayed.FLOWS_ONLY_IN_THEIR_SCOPE.replacedInLogic();
    if (outlines.stream().anyMatch(ProcessOutline::hasBoundaryEventsWithoutFlows))
      return Replayed.BOUNDARY_EVENTS_NEED_FLOWS.replacedInLogic();
    if (wereFlowsUnlisted) return 3;
    return outlines.stream().allMatch(FormerSupport::accepts)
        ? parsedSince
        : Replayed.ONLY_BASIC_BPMN.replacedInLogic();
  }

  private static Problems misplacedSecrets(List<ProcessOutline> outlines) {
    var problems = new Problems();
    var mappings = new MappingReader(new Expressions(problems), problems);
    for (var outline : outlines) {
      for (var placed : outline.nodes()) mappings.checkSecrets(placed.node());
    }
    return problems;
  }

  private static List<ProcessOutline> outlines(BpmnModelInstance model, Problems problems) {
    var outlines = new ArrayList<ProcessOutline>();
    for (var process : model.getDefinitions().getChildElementsByType(Process.class)) {
      if (process.isExecutable()) outlines.add(ProcessOutline.of(process, problems));
    }
    if (outlines.isEmpty()) {
      problems.add(model.getDefinitions(), "Must contain at least one executable process");
    }
    for (var outline : outlines) EnumAttributes.check(outline, problems);
    return outlines;
  }

  /// Models that must not be used if there are problems.
  private static List<ProcessModel> compile(
      BpmnModelInstance model, List<ProcessOutline> outlines, Problems problems) {
    problems.check(() -> DesignChecks.check(model, outlines, problems));
    List<ProcessModel> processes = new ArrayList<>();
    for (var outline : outlines) {
      problems.check(() -> Extensions.check(outline, problems));
      problems.check(() -> processes.add(new ProcessCompiler(outline, problems).compile()));
    }
    return processes;
  }

  /// All that can be found in a file that the schema refuses; empty if the parser has said all.
  private static String faultsAgainstSchema(byte[] content) {
    var faults = SchemaFaults.of(content);
    if (faults == null) return "";
    var problems = new Problems();
    problems.noteBroken();
    ForeignExtensions.check(BpmnXml.root(faults.model()), problems);
    // Beside references that lead nowhere it is a model, of which more can be said.
    if (faults.text().isEmpty())
      problems.check(
          () -> {
            List<ProcessOutline> outlines = outlines(faults.model(), problems);
            DesignChecks.listFlows(outlines, problems);
            compile(faults.model(), outlines, problems);
          });
    faults.addReferences(problems);
    boolean hasBoth = !faults.text().isEmpty() && !problems.isEmpty();
    String text = Problems.cut(faults.text() + (hasBoth ? "\n" : "") + problems.text(content));
    return text.isEmpty() ? "" : ConversionHint.before(text, BpmnXml.root(faults.model()));
  }
}
