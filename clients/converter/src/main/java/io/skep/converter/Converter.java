package io.skep.converter;

import io.skep.converter.Finding.Severity;
import io.skep.converter.bpmn.BpmnConversion;
import io.skep.converter.bpmn.Neighbours;
import io.skep.converter.dmn.DmnConversion;
import io.skep.converter.dmn.ResultShape;
import io.skep.converter.form.FormFile;
import io.skep.converter.juel.UntranslatableException;
import io.skep.converter.report.Refusals;
import io.skep.converter.report.Report;
import io.skep.converter.xml.DecodedText;
import io.skep.converter.xml.Document;
import io.skep.converter.xml.UnreadableException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// Turns BPMN, DMN and form files of Camunda 7 and Operaton into files for Skep and Camunda 8. Ids
/// never change, and a file that is converted already stays as it is. Threads may share one.
///
/// Bad input is no exception, but a finding of the severity [Severity#ERROR].
public final class Converter {
  private final ConversionOptions options;
  private final DeploymentCheck check;

  public Converter(ConversionOptions options) {
    this(options, DeploymentCheck.NONE);
  }

  /// @param check is asked about each result; what it refuses is among the findings
  public Converter(ConversionOptions options, DeploymentCheck check) {
    this.options = options;
    this.check = check;
  }

  /// Whether a file of this name is converted. Others come back as they are.
  public static boolean reads(String name) {
    return Resource.Kind.of(name) != Resource.Kind.OTHER;
  }

  /// Converts one file, without knowing the decisions and forms that it names.
  public Conversion convert(Resource resource) {
    return convert(List.of(resource)).getFirst();
  }

  /// Converts files that belong together, such as those of a deployment. Results of decisions and
  /// keys of forms are resolved among them; of two with one id, that in the model's directory wins.
  ///
  /// @return one conversion for each, in their order
  public List<Conversion> convert(List<Resource> resources) {
    List<Neighbours> offers = resources.stream().map(Converter::offerOf).toList();
    var byDirectory = new HashMap<String, Neighbours>();
    return resources.stream()
        .map(
            each ->
                convert(
                    each,
                    byDirectory.computeIfAbsent(
                        directoryOf(each), directory -> merge(resources, offers, directory))))
        .toList();
  }

  private static Neighbours merge(
      List<Resource> resources, List<Neighbours> offers, String directory) {
    var merged = new Neighbours(new HashMap<>(), new HashMap<>());
    IntStream near =
        IntStream.range(0, offers.size())
            .filter(i -> directoryOf(resources.get(i)).equals(directory));
    IntStream.concat(IntStream.range(0, offers.size()), near)
        .mapToObj(offers::get)
        .forEach(
            offer -> {
              merged.decisions().putAll(offer.decisions());
              merged.formIds().putAll(offer.formIds());
            });
    return merged;
  }

  private static Neighbours offerOf(Resource resource) {
    try {
      if (resource.kind() == Resource.Kind.DMN) {
        var document = Document.parse(DecodedText.of(resource.content()));
        return new Neighbours(ResultShape.of(document.root()), Map.of());
      }
      if (resource.kind() == Resource.Kind.FORM) {
        var form = FormFile.parse(DecodedText.of(resource.content()));
        return new Neighbours(Map.of(), Map.of(resource.fileName(), form.id(resource.fileName())));
      }
    } catch (UnreadableException _) {
      // Its own conversion reports that.
    }
    return new Neighbours(Map.of(), Map.of());
  }

  private Conversion convert(Resource resource, Neighbours neighbours) {
    if (resource.kind() == Resource.Kind.OTHER) return Conversion.unchanged(resource, List.of());
    try {
      return read(resource, neighbours);
    } catch (UnreadableException e) {
      return failed(resource, e.line(), String.valueOf(e.getMessage()), "Fix the file.");
    } catch (UntranslatableException e) {
      return failed(
          resource, 0, "An expression cannot be written: " + e.getMessage(), "Shorten it.");
    }
  }

  private static Conversion failed(Resource resource, int line, String message, String advice) {
    return Conversion.unchanged(
        resource, List.of(new Finding(Severity.ERROR, "", line, message, advice)));
  }

  private Conversion read(Resource resource, Neighbours neighbours) throws UnreadableException {
    var report = new Report();
    String text = DecodedText.of(resource.content());
    String name = resource.name().replaceFirst("(?i)(\\.bpmn|\\.dmn)(20|11)\\.xml$", "$1");
    Resource result = new Resource(name, resource.content());
    List<Resource> forms = List.of();
    Set<String> messages = Set.of();
    boolean isChanged;
    if (resource.kind() == Resource.Kind.FORM) {
      var form = FormFile.parse(text);
      isChanged = form.convert(resource.fileName(), report);
      if (isChanged) result = new Resource(name, form.toBytes());
    } else {
      var document = Document.parse(text);
      if (resource.kind() == Resource.Kind.DMN) {
        isChanged = new DmnConversion(document.root(), report).convert(options);
      } else {
        var bpmn =
            new BpmnConversion(document.root(), resource.fileName(), options, neighbours, report);
        isChanged = bpmn.convert();
        messages = bpmn.messages();
        forms =
            bpmn.forms().stream()
                .map(form -> new Resource(directoryOf(resource) + form.name(), form.content()))
                .toList();
      }
      if (isChanged) result = new Resource(name, document.toBytes());
      check.refusalOf(result).ifPresent(refusal -> Refusals.add(refusal, document.root(), report));
    }
    return new Conversion(result, isChanged, forms, report.findings(), messages);
  }

  /// With its last slash.
  private static String directoryOf(Resource resource) {
    return resource.name().substring(0, resource.name().lastIndexOf('/') + 1);
  }
}
