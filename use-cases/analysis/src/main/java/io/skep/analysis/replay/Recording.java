package io.skep.analysis.replay;

import static io.skep.analysis.past.HistoryReader.number;

import io.skep.analysis.past.ElementRun;
import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.past.Past;
import io.skep.analysis.past.PastVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.domain.view.value.CauseType;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The inputs of a process instance, and the run in which they have reproduced its history.
///
/// @param inputs those that the run has accepted
/// @param maskedReads the masked variables that expressions have read. If there are any, the values
///   in the trace may differ from the real ones
/// @param addresses of the element instances, by their keys in the history
record Recording(
    long processInstanceKey,
    String processId,
    Inputs inputs,
    Trace trace,
    Set<String> maskedReads,
    Map<Long, Address> addresses) {
  /// Runs an instance in its own models.
  ///
  /// @param current cluster variables for expressions that the instance did not evaluate
  /// @param evaluations gets the evaluations of the run, whose values must then be exact
  /// @throws NotReplayable unless the run has all elements and values of the history, and no others
  static Recording of(
      Past past,
      ModelLibrary library,
      Allowance allowance,
      List<CreateClusterVariable> current,
      @Nullable PastEvaluations evaluations) {
    boolean hasCauses = requireOneModel(past);
    ModelSet models = library.originalOf(past);
    Map<Long, Address> addresses = addressesOf(past, library, allowance);
    Inputs recorded =
        hasCauses ? InputReader.read(past, addresses) : InputReader.start(past, addresses);
    var attempts = new ArrayList<>(variantsOf(recorded, current));
    // Second choice, because it moves the steps after such a message to an earlier time.
    Map<Long, Long> publications = recorded.knownPublications();
    if (!publications.isEmpty())
      attempts.addAll(variantsOf(recorded.withEarlyMessages(publications), current));
    Set<String> maskedReads = Set.of();
    for (Inputs inputs : attempts) {
      // A recording keeps the memory of its run.
      Allowance ofRun = allowance.part();
      var run =
          new Run(
              models, models.files(), new OtherVersions(models, past), inputs, ofRun, evaluations);
      List<Input> accepted =
          hasCauses
              ? deliverAll(inputs.all(), run)
              : InferredInputs.deliver(inputs.all().getFirst(), past, addresses, run);
      maskedReads = run.maskedReads();
      boolean comparesValues = maskedReads.isEmpty() || evaluations != null;
      if (hasSameSteps(past, addresses, run.trace())
          && (!comparesValues || hasSameValues(past, addresses, run.trace(), allowance)))
        return new Recording(
            past.instance().id(),
            past.process().elementId(),
            inputs.with(accepted),
            run.trace(),
            maskedReads,
            addresses);
      ofRun.close();
    }
    if (!hasCauses) throw withoutCauses();
    if (!maskedReads.isEmpty()) throw NotReplayable.masked(maskedReads);
    throw new NotReplayable(
        Obstacle.NOT_REPRODUCED,
        CauseOrder.wasCanceledWhileDelayed(past)
            ? "The instance was canceled while steps waited for a pause or a hold to end, so they never ran."
            : "The original model does not reproduce the instance from its recorded inputs.");
  }

  Recording with(Inputs others) {
    return new Recording(processInstanceKey, processId, others, trace, maskedReads, addresses);
  }

  /// A cluster variable that exists now may have been missing then.
  private static List<Inputs> variantsOf(Inputs recorded, List<CreateClusterVariable> current) {
    return current.isEmpty() ? List.of(recorded) : List.of(recorded.withUnread(current), recorded);
  }

  static NotReplayable incomplete() {
    return new NotReplayable(
        Obstacle.INCOMPLETE_HISTORY,
        "A part of the instance is missing: the history has a gap, or a called instance was deleted or erased, or you may not read it.");
  }

  private static NotReplayable withoutCauses() {
    return new NotReplayable(
        Obstacle.INCOMPLETE_HISTORY,
        "The history does not have all inputs of the instance: it started before release 0.5 and they cannot be inferred, or the history has a gap.");
  }

  /// @return whether the history has all causes; if not, the instance started before release 0.5
  private static boolean requireOneModel(Past root) {
    List<Past> all = root.withCalled();
    for (Past past : all) {
      List<@Nullable CauseType> types = past.causes().stream().map(CauseFields.TYPE::of).toList();
      if (ProcessInstanceFields.IMPORT_SOURCE.of(past.instance()) != null
          || types.contains(CauseType.IMPORT))
        throw new NotReplayable(
            Obstacle.IMPORTED, "The instance was imported, so the history lacks its beginning.");
      if (types.contains(CauseType.MIGRATION)
          || past.runs().values().stream()
              .anyMatch(run -> run.definitionKey() != past.process().definitionKey()))
        throw new NotReplayable(
            Obstacle.MIGRATED, "The instance was migrated, so it ran in more than one model.");
      if (types.contains(CauseType.MODIFICATION))
        throw new NotReplayable(
            Obstacle.MODIFIED, "The instance was modified, so it did not follow its model.");
      long calls =
          past.runs().values().stream()
              .filter(run -> run.type() == BpmnElementType.CALL_ACTIVITY && run.isCompleted())
              .count();
      if (past.called().size() < calls) throw incomplete();
    }
    if (all.stream().allMatch(Past::hasAllCauses)) return true;
    boolean hasGap =
        all.stream()
            .flatMap(past -> past.causes().stream())
            .anyMatch(cause -> CauseFields.TYPE.of(cause) == CauseType.UNKNOWN);
    if (hasGap || root.hasAllCauses()) throw withoutCauses();
    return false;
  }

  private static Map<Long, Address> addressesOf(
      Past root, ModelLibrary library, Allowance allowance) {
    var owners = new TreeMap<Long, Past>();
    var variables = new HashMap<List<Object>, PastVariable>();
    for (Past past : root.withCalled()) {
      past.runs().keySet().forEach(key -> owners.put(key, past));
      past.variables().forEach(each -> variables.put(List.of(each.scopeKey(), each.name()), each));
    }
    var counter = new Address.Counter();
    var addresses = new HashMap<Long, Address>();
    owners.forEach(
        (key, past) -> {
          ElementRun run = past.run(key);
          String processId = past.process().elementId();
          String item = null;
          ElementRun scope = past.runs().get(run.scopeKey());
          if (scope != null
              && scope.type() == BpmnElementType.MULTI_INSTANCE_BODY
              && library.process(run.definitionKey()).orElseThrow().find(scope.elementId())
                  instanceof MultiInstance loop) {
            PastVariable variable = variables.get(List.<Object>of(key, loop.item()));
            item = variable == null ? "" : variable.value(0);
          }
          long parentKey =
              run.scopeKey() != 0
                  ? run.scopeKey()
                  : number(ProcessInstanceFields.PARENT_ELEMENT_INSTANCE_KEY, past.instance());
          Address address =
              counter.next(addresses.get(parentKey), processId, run.elementId(), item);
          if (item != null) allowance.take(Tracer.bytesOf(address));
          addresses.put(key, address);
        });
    return addresses;
  }

  /// An input can lack a receiver, such as the job of a global listener. The comparison with the
  /// history shows whether that matters.
  private static List<Input> deliverAll(List<Input> inputs, Run run) {
    var accepted = new ArrayList<>(List.of(inputs.getFirst()));
    if (!run.start()) return accepted;
    for (Input input : inputs.subList(1, inputs.size())) {
      Input exact = run.deliverRecorded(input);
      if (exact != null) accepted.add(exact);
    }
    return accepted;
  }

  private static boolean hasSameSteps(Past root, Map<Long, Address> addresses, Trace trace) {
    for (Past past : root.withCalled())
      for (ElementRun run : past.runs().values()) {
        Trace.Step step = trace.steps().get(addresses.get(run.key()));
        if (step == null
            || step.hasEnded() != run.hasEnded()
            || step.isCompleted() != run.isCompleted()) return false;
      }
    return trace.steps().size() == addresses.size();
  }

  /// One mask replaces another without an event, so masked variables are left out.
  private static boolean hasSameValues(
      Past root, Map<Long, Address> addresses, Trace trace, Allowance allowance) {
    long count = 0;
    for (Past past : root.withCalled())
      for (PastVariable variable : past.variables()) {
        Address scope = addresses.get(variable.scopeKey());
        if (scope == null || allowance.masked().has(variable.name())) continue;
        int last = variable.formerValues().size();
        int first = trace.isCollection(scope, variable.name()) ? last : 0;
        for (int i = first; i <= last; i++, count++) {
          Trace.Value value =
              trace.values().get(new Trace.Subject(scope, variable.name(), true, i - first));
          if (value == null || !value.text().equals(variable.value(i))) return false;
        }
      }
    return count
        == trace.values().keySet().stream()
            .filter(each -> each.isVariable() && !allowance.masked().has(each.name()))
            .count();
  }
}
