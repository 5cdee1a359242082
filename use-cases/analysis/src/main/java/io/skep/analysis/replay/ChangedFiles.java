package io.skep.analysis.replay;

import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.sandbox.ParsedModels;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.analysis.scenario.InheritedRules;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.encoding.SavedText;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.ProcessReader.Reading;
import io.skep.domain.limit.Footprint;
import io.skep.domain.search.QueryRejectedException;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The parsed files of a replay request.
record ChangedFiles(List<Resource> files, List<Reading> readings, boolean namesClusterVariables) {
  static final ChangedFiles NONE = new ChangedFiles(List.of(), List.of(), false);

  /// @param tenantId as in [#parse]
  /// @throws QueryRejectedException if a deployment would refuse the files, one is no model, or
  ///   they do not fit into the memory
  static ChangedFiles read(
      List<Resource> files, ProcessReader reader, HistoryReader history, String tenantId) {
    Share memory = history.memory();
    reserve(files, memory);
    ChangedFiles parsed;
    try (var allowance = Allowance.fromNow(MaskedVariables.NONE, memory)) {
      parsed = parse(files, reader.limitedBy(allowance::limits), allowance, history, tenantId);
    } catch (NotReplayable e) {
      throw invalid(
          "Expected files whose deployment stays within the limits of a replay, but it does not (%s)"
              .formatted(e.obstacle()));
    }
    for (int i = 0; i < files.size(); i++)
      if (parsed.readings.get(i) instanceof ProcessReader.Document document
          && document.kind() != ResourceKind.FORM)
        throw invalid(
            "Expected models or forms, but '%s' is neither".formatted(files.get(i).name()));
    return parsed;
  }

  /// Takes the memory for the parsed files.
  ///
  /// @throws QueryRejectedException if they do not fit
  static void reserve(List<Resource> files, Share memory) {
    long parsingBytes = Footprint.ofFiles(files);
    if (parsingBytes > memory.limitBytes()
        || !memory.tryTake(files.stream().mapToLong(Footprint::ofModels).sum()))
      throw invalid(
          "Expected files that take at most %d MB of memory, but they take about %d MB (%s). Send fewer files, or increase SKEP_MEMORY"
              .formatted(memory.limitBytes() >> 20, (parsingBytes >> 20) + 1, Obstacle.TOO_LARGE));
  }

  /// @param room for the expressions that a deployment evaluates
  /// @param tenantId whose versions an unchanged file inherits its rules from
  /// @throws QueryRejectedException if a deployment would refuse the files
  static ChangedFiles parse(
      List<Resource> files,
      ProcessReader reader,
      Sandbox.Room room,
      HistoryReader history,
      String tenantId) {
    var parsed = new ParsedModels(reader);
    Rejection rejection = rejectionOf(files, parsed, room);
    var readings = new ArrayList<Reading>();
    boolean namesClusterVariables = false;
    for (Resource file : files) {
      readings.add(parsed.read(file.name(), file.content()));
      namesClusterVariables |= ModelLibrary.namesClusterVariables(reader.text(file));
    }
    var changes = new ChangedFiles(files, readings, namesClusterVariables);
    if (rejection == null) return changes;
    // Earlier rules accept more, such as a table with missing cells.
    List<InheritedRules> inherited = RulesForecast.of(changes, tenantId, history);
    if (!inherited.isEmpty())
      rejection = rejectionOf(files, InheritedRules.applying(inherited, parsed), room);
    if (rejection != null) throw invalid(rejection.message());
    return changes;
  }

  private static @Nullable Rejection rejectionOf(
      List<Resource> files, ProcessReader reader, Sandbox.Room room) {
    var sandbox = new Sandbox(reader, 0, 0);
    sandbox.limitMemory(room);
    return sandbox.deploy(files) instanceof Rejection rejection ? rejection : null;
  }

  /// The same files, whose models select the rules that they inherit.
  ChangedFiles inheriting(List<InheritedRules> inherited) {
    var ruled = new ArrayList<Reading>();
    for (int i = 0; i < files.size(); i++)
      ruled.add(InheritedRules.apply(inherited, files.get(i).content(), readings.get(i)));
    return new ChangedFiles(files, ruled, namesClusterVariables);
  }

  List<ProcessModel> processes() {
    var processes = new ArrayList<ProcessModel>();
    for (Reading reading : readings)
      if (reading instanceof ProcessReader.Readable readable)
        processes.addAll(readable.processes());
    return processes;
  }

  List<DecisionModel> decisions() {
    var models = new ArrayList<DecisionModel>();
    for (Reading reading : readings)
      if (reading instanceof ProcessReader.Decisions(DecisionModel model, _)) models.add(model);
    return models;
  }

  List<String> processIds() {
    return processes().stream().map(ProcessModel::bpmnProcessId).toList();
  }

  List<String> decisionIds() {
    return decisions().stream()
        .flatMap(each -> each.decisions().stream())
        .map(DecisionModel.Decision::id)
        .toList();
  }

  List<String> ids() {
    return Stream.concat(processIds().stream(), decisionIds().stream()).toList();
  }

  /// The schemas of the forms, by ID.
  Map<String, byte[]> forms() {
    var forms = new LinkedHashMap<String, byte[]>();
    for (int i = 0; i < files.size(); i++)
      if (readings.get(i) instanceof ProcessReader.Document form)
        forms.put(form.id(), SavedText.jsonInUtf8(files.get(i).content()));
    return forms;
  }

  /// @throws QueryRejectedException unless the files have exactly one process
  String onlyProcessId() {
    List<String> ids = processIds();
    if (ids.size() == 1) return ids.getFirst();
    throw invalid(
        "Expected the ID of the process to replay, because the files have %s"
            .formatted(ids.isEmpty() ? "no process" : "several: " + String.join(", ", ids)));
  }

  static QueryRejectedException invalid(String message) {
    return new QueryRejectedException(Rejection.Reason.INVALID_ARGUMENT, message);
  }
}
