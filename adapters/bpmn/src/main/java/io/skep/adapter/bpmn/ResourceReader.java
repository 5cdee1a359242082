package io.skep.adapter.bpmn;

import io.skep.adapter.bpmn.decision.DecisionEffects;
import io.skep.adapter.bpmn.decision.DmnFile;
import io.skep.adapter.bpmn.decision.TableCheck;
import io.skep.adapter.bpmn.description.DescriptionCache;
import io.skep.adapter.bpmn.description.ModelDrawing;
import io.skep.adapter.bpmn.description.PartScan;
import io.skep.adapter.bpmn.feel.Feel;
import io.skep.adapter.bpmn.feel.RuleEffects;
import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.adapter.bpmn.model.BpmnFile;
import io.skep.adapter.bpmn.model.ReferenceScan;
import io.skep.adapter.bpmn.model.RuleEffectScan;
import io.skep.adapter.bpmn.model.SketchScan;
import io.skep.adapter.bpmn.model.VersionTagScan;
import io.skep.adapter.bpmn.model.xml.SourceLines;
import io.skep.adapter.bpmn.model.xml.UnreadableModelException;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.process.decision.Decisions;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.deployment.ResourceNames;
import io.skep.domain.expression.DecisionOutline;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ModelPart;
import io.skep.domain.expression.ModelReference;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.RuleEffect;
import io.skep.domain.expression.SourcePosition;
import io.skep.domain.expression.StartForm;
import io.skep.domain.expression.StaticText;
import io.skep.domain.expression.VariableRead;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Picks the language by the ending of the file's name.
final class ResourceReader implements ProcessReader {

  private final Function<byte[], Reading> bpmn;

  @Inject
  ResourceReader() {
    bpmn = BpmnFile::read;
  }

  private ResourceReader(Supplier<HeapLimits> limits) {
    bpmn = content -> BpmnFile.read(content, limits);
  }

  @Override
  public ProcessReader limitedBy(Supplier<HeapLimits> limits) {
    return new ResourceReader(limits);
  }

  @Override
  public Reading read(String resourceName, byte[] content) {
    if (resourceName.isBlank())
      return new Unreadable("Expected a resource to have a name, but it has none");
    return switch (ResourceNames.ending(resourceName)) {
      case "bpmn", "xml" -> withEncodingChecked(bpmn.apply(content), content);
      case "dmn" -> withEncodingChecked(decisions(content), content);
      case "form" -> JsonDocument.read(ResourceKind.FORM, content);
      case "rpa" -> JsonDocument.read(ResourceKind.FILE, content);
      default -> new Document(ResourceKind.FILE, resourceName, "");
    };
  }

  /// A file that earlier logic versions accepted still loads, and only its deployment is refused.
  private static Reading withEncodingChecked(Reading reading, byte[] content) {
    String problem = XmlText.contradiction(content);
    if (problem.isEmpty()) return reading;
    var objection = new Objection(Feature.INPUT_FORMATS.sinceLogic(), problem);
    return switch (reading) {
      case Unreadable(_, int sinceLogic) -> new Unreadable(problem, sinceLogic);
      case Readable(var processes, var others, int sinceLogic, var underRules) ->
          new Readable(
              processes,
              Stream.concat(Stream.of(objection), others.stream()).toList(),
              sinceLogic,
              underRules);
      case Decisions(var model, _) -> new Decisions(model, List.of(objection));
      case Document _ -> reading;
    };
  }

  @Override
  public String text(Resource file) {
    return switch (ResourceNames.ending(file.name())) {
      case "bpmn", "xml", "dmn" -> XmlText.of(file.content());
      default -> ProcessReader.super.text(file);
    };
  }

  @Override
  public Optional<String> scanVersionTag(Resource file, String bpmnProcessId) {
    return VersionTagScan.of(file.content(), bpmnProcessId);
  }

  @Override
  public List<ModelReference> references(Resource file) {
    return switch (ResourceNames.ending(file.name())) {
      case "bpmn", "xml" -> ReferenceScan.of(file.content());
      default -> List.of();
    };
  }

  @Override
  public List<VariableRead> variableReads(Resource file) {
    return switch (ResourceNames.ending(file.name())) {
      case "bpmn", "xml" -> ReferenceScan.reads(file.content());
      default -> List.of();
    };
  }

  @Override
  public DecisionOutline outline(Resource file) {
    boolean isDmn = ResourceNames.ending(file.name()).equals("dmn");
    return isDmn ? TableCheck.of(file.content()) : DecisionOutline.EMPTY;
  }

  @Override
  public List<RuleEffect> ruleEffects(Resource file, ModelRules one, ModelRules other) {
    var effects = new RuleEffects(one, other);
    switch (ResourceNames.ending(file.name())) {
      case "bpmn", "xml" -> RuleEffectScan.scan(file.content(), effects);
      case "dmn" -> DecisionEffects.scan(file.content(), effects);
      default -> {}
    }
    return effects.all();
  }

  @Override
  public boolean isSketch(Resource file) {
    return ResourceNames.ending(file.name()).equals("bpmn") && SketchScan.isSketch(file.content());
  }

  @Override
  public Map<String, SourcePosition> positions(Resource file) {
    return switch (ResourceNames.ending(file.name())) {
      case "bpmn", "xml", "dmn" -> SourceLines.of(file.content()).positions();
      default -> Map.of();
    };
  }

  @Override
  public Optional<StartForm> startForm(Resource file, String bpmnProcessId) {
    // Most files have no form, and a release asks for those of many processes.
    if (!text(file).contains("formDefinition")) return Optional.empty();
    return describe(file.content()).startForm(bpmnProcessId);
  }

  @Override
  public List<ModelPart> parts(byte[] file) {
    return PartScan.of(file);
  }

  @Override
  public ModelDescription describe(byte[] file) {
    return DescriptionCache.SHARED.of(file);
  }

  @Override
  public ModelDescription describe(String xml) {
    return DescriptionCache.SHARED.of(xml);
  }

  @Override
  public String drawing(String xml) {
    return ModelDrawing.of(xml);
  }

  @Override
  public Expression readExpression(String text) {
    if (!text.startsWith("=")) return StaticText.string(text);
    try {
      return Feel.parse(text.substring(1));
    } catch (FeelSyntaxException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static Reading decisions(byte[] content) {
    try {
      return new Decisions(DmnFile.read(content));
    } catch (UnreadableModelException e) {
      return e.reading();
    }
  }
}
