package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.process.decision.Decisions;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.ProcessReader.Reading;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The parsed models of one run. One version of each is deployed with the rest, so that every
/// binding finds it.
///
/// It is also the sandbox's reader. The deployed files are placeholders that contain their name.
final class ModelSet implements ProcessReader {
  private static final String OTHER_VERSION = "skep:version/";

  private final Map<String, Reading> readings = new LinkedHashMap<>();
  private final ProcessReader others;

  /// See [OtherVersions]. By the key of the process definition or decision requirements.
  private final Map<Long, Reading> otherVersions = new LinkedHashMap<>();

  /// @param others reads the files of mocks
  ModelSet(ProcessReader others) {
    this.others = others;
  }

  /// Replaces another version of the process.
  void put(ProcessModel process) {
    readings.put(nameOf(process.bpmnProcessId()), new Readable(List.of(process), List.of(), 1));
  }

  /// Replaces all files that have one of its decisions.
  void put(DecisionModel decisions) {
    for (DecisionModel.Decision decision : decisions.decisions())
      readings.values().removeIf(each -> decisionIn(each, decision.id()) != null);
    readings.put(decisions.id() + ".dmn", new Decisions(decisions));
  }

  /// Adds a form or linked resource. The engine does not read their content.
  void put(Document document) {
    readings.put(document.id() + "." + document.kind(), document);
  }

  void putOther(long key, ProcessModel process) {
    otherVersions.put(key, new Readable(List.of(process), List.of(), 1));
  }

  void putOther(long key, DecisionModel decisions) {
    otherVersions.put(key, new Decisions(decisions));
  }

  Map<Long, Reading> otherVersions() {
    return otherVersions;
  }

  /// The file of one of the [#otherVersions].
  static Resource otherFile(long key) {
    return new Resource(OTHER_VERSION + key, (OTHER_VERSION + key).getBytes(UTF_8));
  }

  /// Whether a run in the other set would use the same versions.
  boolean hasSameModels(ModelSet other) {
    return otherVersions.isEmpty()
        && other.otherVersions.isEmpty()
        && Set.copyOf(models()).equals(Set.copyOf(other.models()));
  }

  @Nullable ProcessModel process(String id) {
    return readings.get(nameOf(id)) instanceof Readable readable
        ? readable.processes().getFirst()
        : null;
  }

  /// Whether an element belongs to the version of a process that is deployed last.
  @SuppressWarnings("ReferenceEquality") // Two versions can have equal elements.
  boolean has(String processId, Element element) {
    ProcessModel process = process(processId);
    return process != null
        && element.index() < process.elements().size()
        && process.element(element.index()) == element;
  }

  DecisionModel.@Nullable Decision decision(String id) {
    for (Reading reading : readings.values()) {
      DecisionModel.Decision found = decisionIn(reading, id);
      if (found != null) return found;
    }
    return null;
  }

  private static DecisionModel.@Nullable Decision decisionIn(Reading reading, String id) {
    if (reading instanceof Decisions(DecisionModel model, _))
      for (DecisionModel.Decision decision : model.decisions())
        if (decision.id().equals(id)) return decision;
    return null;
  }

  /// Its processes and decision models.
  List<Object> models() {
    var models = new ArrayList<Object>();
    for (Reading reading : readings.values()) {
      if (reading instanceof Readable file) models.addAll(file.processes());
      if (reading instanceof Decisions(DecisionModel model, _)) models.add(model);
    }
    return models;
  }

  List<Resource> files() {
    return readings.keySet().stream()
        .map(name -> new Resource(name, name.getBytes(UTF_8)))
        .toList();
  }

  @Override
  public Reading read(String resourceName, byte[] content) {
    Reading own = readings.get(resourceName);
    if (own == null && resourceName.startsWith(OTHER_VERSION))
      own = otherVersions.get(Long.valueOf(resourceName.substring(OTHER_VERSION.length())));
    return own != null ? own : others.read(resourceName, content);
  }

  static String nameOf(String processId) {
    return processId + ".bpmn";
  }
}
