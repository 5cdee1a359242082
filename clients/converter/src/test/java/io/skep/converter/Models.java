package io.skep.converter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.bpmn.decision.DmnFile;
import io.skep.adapter.bpmn.model.BpmnFile;
import io.skep.adapter.bpmn.model.xml.UnreadableModelException;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.ProcessReader.Reading;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/// Files for Camunda 7, and a converter that asks the engine's readers.
final class Models {
  static final Converter CONVERTER = new Converter(ConversionOptions.defaults(), Models::refusalOf);

  private Models() {}

  /// The process `p`, whose first line is the file's third.
  static Resource process(String elements) {
    return process("", elements);
  }

  /// @param roots what stands beside the process
  static Resource process(String roots, String elements) {
    return file(
        "p.bpmn",
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:c="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
        <process id="p" isExecutable="true">
        %s
        </process>%s</definitions>"""
            .formatted(elements, roots));
  }

  /// Flows through these elements, each named as `FROM-TO`.
  static String flows(String... ids) {
    var flows = new StringBuilder();
    for (int i = 1; i < ids.length; i++)
      flows.append(
          "<sequenceFlow id='%1$s-%2$s' sourceRef='%1$s' targetRef='%2$s'/>"
              .formatted(ids[i - 1], ids[i]));
    return flows.toString();
  }

  /// A process that begins with this element, whose id is `x`.
  static Resource around(String element) {
    return around("", element);
  }

  static Resource around(String roots, String element) {
    return process(roots, element + "<startEvent id='start'/>" + flows("start", "x"));
  }

  static Resource file(String name, String content) {
    return new Resource(name, content.getBytes(UTF_8));
  }

  static Resource sample(String name) {
    try (InputStream in = Models.class.getResourceAsStream("/" + name)) {
      return new Resource(name, in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String text(Resource resource) {
    return new String(resource.content(), UTF_8);
  }

  static List<Finding> findings(Conversion conversion, Finding.Severity severity) {
    return conversion.findings().stream().filter(each -> each.severity() == severity).toList();
  }

  static Reading read(String name, byte[] content) {
    try {
      return switch (Resource.Kind.of(name)) {
        case BPMN -> BpmnFile.read(content);
        case DMN -> new ProcessReader.Decisions(DmnFile.read(content));
        default ->
            new ProcessReader.Document(ResourceKind.FORM, Run.json(content).get("id").asText(), "");
      };
    } catch (UnreadableModelException e) {
      return new ProcessReader.Unreadable(e.getMessage());
    }
  }

  static Optional<String> refusalOf(Resource resource) {
    return switch (read(resource.name(), resource.content())) {
      case ProcessReader.Unreadable(String problems, _) -> Optional.of(problems);
      case ProcessReader.Readable model ->
          model.objections().stream().map(ProcessReader.Objection::text).findFirst();
      default -> Optional.empty();
    };
  }
}
