package io.skep.domain.expression;

import io.skep.domain.encoding.SavedText;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.ProcessSummary;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Turns a deployed file into models that the engine can run, or says what else it is. A pure
/// function: the same bytes give the same.
@FunctionalInterface
public interface ProcessReader {

  /// @param resourceName the file's name, whose ending tells the language
  Reading read(String resourceName, byte[] content);

  /// Returns a reader for files that are only tried. It asks for the limits of each expression that
  /// [#read] evaluates, such as the timer of a start event. The supplier can end a read by
  /// throwing.
  default ProcessReader limitedBy(Supplier<HeapLimits> limits) {
    return this;
  }

  /// Returns a file that equals the given one. A reader that several partitions use returns the
  /// same copy to all of them.
  default Resource share(Resource file) {
    return file;
  }

  /// Parses a file without keeping its models.
  ///
  /// @return the summaries of its processes by id; empty if it has none or cannot be read
  default Map<String, ProcessSummary> summarize(Resource file) {
    return ProcessSummary.allOf(read(file.name(), file.content()));
  }

  /// Finds the version tag of a deployed process at a fraction of the cost of [#read].
  ///
  /// @return the tag that the model has, which is the empty string if it has none. No result if the
  ///   process may have inbound connectors, or if only [#read] can tell
  default Optional<String> scanVersionTag(Resource file, String bpmnProcessId) {
    return Optional.empty();
  }

  /// Decodes a file as [#read] does, and replaces invalid bytes. The text has no byte order mark,
  /// and an XML declaration in it names UTF-8.
  default String text(Resource file) {
    return SavedText.lenient(file.content());
  }

  /// Finds the start form of a deployed process at a fraction of the cost of [#read].
  default Optional<StartForm> startForm(Resource file, String bpmnProcessId) {
    return Optional.empty();
  }

  /// Finds the references of a file's executable processes, in document order. The engine does not
  /// use them.
  ///
  /// @return empty if the file is not a readable process model
  default List<ModelReference> references(Resource file) {
    return List.of();
  }

  /// Finds where the executable processes of a file read variables, in document order.
  ///
  /// @return empty if the file is not a readable process model
  default List<VariableRead> variableReads(Resource file) {
    return List.of();
  }

  /// Analyzes the tables of a DMN file, also of one with invalid cells. Takes about as long as
  /// [#read], and up to a second more for large tables.
  ///
  /// @return [DecisionOutline#EMPTY] for other files
  default DecisionOutline outline(Resource file) {
    return DecisionOutline.EMPTY;
  }

  /// Finds the places of a BPMN or DMN file whose results can differ between two sets of rules, as
  /// far as the file shows that. Takes about as long as [#read].
  ///
  /// @return in document order; empty if the file cannot be read
  default List<RuleEffect> ruleEffects(Resource file, ModelRules one, ModelRules other) {
    return List.of();
  }

  /// Whether a file is a well-formed BPMN model without an executable process.
  default boolean isSketch(Resource file) {
    return false;
  }

  /// Finds the elements of a BPMN or DMN file, also of one that cannot be deployed.
  ///
  /// @return by ID; only those before the first syntax error
  default Map<String, SourcePosition> positions(Resource file) {
    return Map.of();
  }

  /// Divides a BPMN or DMN file into the parts that a run can reach.
  ///
  /// @return in document order; empty if the file is not well-formed XML
  default List<ModelPart> parts(byte[] file) {
    return List.of();
  }

  /// Describes a BPMN file in one pass, at a fraction of the cost of [#read]. A syntax error is
  /// reported in [ModelDescription#problem]. The reader may keep the array, and return the same
  /// description to other callers.
  ///
  /// @throws UnsupportedOperationException if this reader only supplies models to an engine
  default ModelDescription describe(byte[] file) {
    throw new UnsupportedOperationException("Expected a reader of BPMN, but got " + getClass());
  }

  /// Describes a BPMN file that is already decoded, as in the history.
  default ModelDescription describe(String xml) {
    throw new UnsupportedOperationException("Expected a reader of BPMN, but got " + getClass());
  }

  /// Reduces a BPMN file to what its diagram shows: no expressions, documentation or extensions.
  ///
  /// @throws IllegalStateException if the file is not well-formed XML
  /// @throws UnsupportedOperationException if this reader only supplies models to an engine
  default String drawing(String xml) {
    throw new UnsupportedOperationException("Expected a reader of BPMN, but got " + getClass());
  }

  /// Reads a value as it may stand in a model.
  ///
  /// @param text an expression if it begins with `=`, else a text
  /// @throws IllegalArgumentException if it cannot be evaluated; the message says why
  default Expression readExpression(String text) {
    return StaticText.string(text);
  }

  /// What came of it.
  sealed interface Reading {}

  /// @param processes the executable processes of the file in document order, one at least
  /// @param objections why the file is not deployed any more; none for nearly all. What was
  ///   deployed from it before goes on
  /// @param sinceLogic the first logic version that takes the file
  /// @param underRules why a process is not deployed under some rules; none for nearly all
  record Readable(
      List<ProcessModel> processes,
      List<Objection> objections,
      int sinceLogic,
      List<RulesObjection> underRules)
      implements Reading {
    public Readable(List<ProcessModel> processes, List<Objection> objections, int sinceLogic) {
      this(processes, objections, sinceLogic, List.of());
    }
  }

  /// A constant of a start event that is invalid under some rules. Only a deployment knows which
  /// rules the new version gets.
  ///
  /// @param isStandard whether those are the rules with [Feature#STANDARD_EXPRESSIONS], or the
  ///   earlier ones
  /// @param text as in [Unreadable]
  record RulesObjection(String bpmnProcessId, boolean isStandard, String text) {}

  /// @param sinceLogic the first logic version that refuses a file for it
  /// @param text as in [Unreadable]
  record Objection(int sinceLogic, String text) {}

  /// @param objections as in [Readable]
  record Decisions(DecisionModel model, List<Objection> objections) implements Reading {
    public Decisions(DecisionModel model) {
      this(model, List.of());
    }
  }

  /// A file that the engine keeps without running it.
  ///
  /// @param versionTag empty if it has none
  /// @param sinceLogic the first logic version that takes the file
  record Document(ResourceKind kind, String id, String versionTag, int sinceLogic)
      implements Reading {
    public Document(ResourceKind kind, String id, String versionTag) {
      this(kind, id, versionTag, 1);
    }
  }

  /// @param problems text for the person who deployed it: each problem with the id of its element
  /// @param sinceLogic the first logic version that rejects the file; earlier ones meet a fault
  record Unreadable(String problems, int sinceLogic) implements Reading {
    public Unreadable(String problems) {
      this(problems, 1);
    }
  }
}
