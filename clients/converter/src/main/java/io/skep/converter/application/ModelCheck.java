package io.skep.converter.application;

import io.skep.converter.Conversion;
import io.skep.converter.Converter;
import io.skep.converter.Finding;
import io.skep.converter.Finding.Severity;
import io.skep.converter.Resource;
import io.skep.converter.application.Cause.Effect;
import io.skep.converter.application.Cause.Work;
import io.skep.converter.source.SourceScan;
import io.skep.converter.xml.DecodedText;
import io.skep.converter.xml.Document;
import io.skep.converter.xml.Element;
import io.skep.converter.xml.UnreadableException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Converts an application's models as the starter will, and reports the findings.
final class ModelCheck {
  private static final Pattern CASE_MODEL = Pattern.compile(".*\\.cmmn(1[01]\\.xml)?");

  /// What differs between findings of one cause: quoted texts and numbers.
  private static final Pattern VALUES = Pattern.compile("(?<!\\w)'.*'(?!\\w)|\\d+");

  /// The limit of one deployment.
  private static final int MOST_FILES = 2_000;

  /// About what a gateway with the default heap converts at once.
  private static final long MOST_BYTES = 10_000_000;

  private static final Obstacle TOO_LARGE =
      Obstacle.unchecked(
          "the application deploys more than 10 MB of models at once, which can exceed the default limits of a gateway",
          "If the startup names a limit, raise it.");
  private static final Obstacle CASES =
      Obstacle.reason(
          "The application has a CMMN case, and Skep does not run CMMN.",
          "Model the case in BPMN, for example as an ad-hoc sub-process.");
  private static final Obstacle ONLY_SERVER =
      Obstacle.reason(
          "The application has no models, and neither deploys nor starts a process. It only serves the engine to others.",
          "Replace it with a Skep cluster. Convert the models that are deployed to it, and point its clients at /engine-rest on Skep's gateway.");
  private static final Obstacle TOO_MANY_FILES =
      new Obstacle(
          Effect.STOPS_STARTUP,
          Work.SETTING,
          "The application deploys more than %d models and forms at once.".formatted(MOST_FILES),
          "Select fewer with camunda.bpm.deployment-resource-pattern, and deploy the others with RepositoryService.");
  private static final Obstacle NOT_DEPLOYED =
      Obstacle.note(
          "The application does not deploy this model, so its findings do not count.",
          "If you deploy it in another way, work through its findings too.");
  private static final Obstacle CONVERTED =
      Obstacle.unchecked(
          "a model is converted already or is for Camunda 8, so its remaining work is unknown",
          "Keep the original model in the application. The starter converts it at startup.");

  private final ModelSelection selection;
  private final ElementCheck elements;
  private final FailureCheck failures;
  private final Items items;
  private final List<SourceProcess> processes = new ArrayList<>();

  /// By their effects and the constant parts of their messages.
  private final Map<String, Obstacle> ofFindings = new HashMap<>();

  ModelCheck(ModelSelection selection, ElementCheck elements, FailureCheck failures, Items items) {
    this.selection = selection;
    this.elements = elements;
    this.failures = failures;
    this.items = items;
  }

  /// Returns the processes that the main code deploys.
  List<SourceProcess> check(Path directory, Build build, Sources sources, Converter converter) {
    for (Path file : selection.find(each -> CASE_MODEL.matcher(each.toString()).matches()))
      if (!SourceScan.isTest(file)) items.add(CASES, file, 0);
    Map<Path, Resource> models = read();
    if (!build.isOnlyClient() && !hasProcessOrDecision(models))
      reportNoModels(directory, build, sources);
    if (selection.deploysAtRunTime() || !hasProcessOrDecision(models)) failures.expectOtherModels();
    List<Conversion> conversions = converter.convert(List.copyOf(models.values()));
    int index = 0;
    int deployed = 0;
    long bytes = 0;
    for (var model : models.entrySet()) {
      Path file = model.getKey();
      Conversion conversion = conversions.get(index++);
      boolean isAtStartup = selection.isDeployedAtStartup(file);
      if (SourceScan.isTest(file)) {
        if (isAtStartup) reportErrors(file, conversion);
      } else if (isAtStartup || selection.deploysAtRunTime()) {
        checkModel(file, model.getValue(), conversion, isAtStartup);
        if (!isAtStartup) continue;
        deployed += 1 + conversion.forms().size();
        bytes += model.getValue().content().length;
      } else {
        items.add(NOT_DEPLOYED, file, 0);
      }
    }
    if (deployed > MOST_FILES) items.add(TOO_MANY_FILES, directory, 0);
    if (bytes > MOST_BYTES) items.add(TOO_LARGE, directory, 0);
    processes.forEach(failures::checkProcess);
    return processes;
  }

  private Map<Path, Resource> read() {
    var models = new LinkedHashMap<Path, Resource>();
    for (Path file : selection.find(each -> Converter.reads(each.toString()))) {
      try {
        String name = file.toString().replace(File.separatorChar, '/');
        models.put(file, new Resource(name, Files.readAllBytes(file)));
      } catch (IOException e) {
        items.unreadable(file, e);
      }
    }
    return models;
  }

  private static boolean hasProcessOrDecision(Map<Path, Resource> models) {
    return models.entrySet().stream()
        .anyMatch(
            each ->
                each.getValue().kind() != Resource.Kind.FORM && !SourceScan.isTest(each.getKey()));
  }

  private void reportNoModels(Path directory, Build build, Sources sources) {
    boolean usesProcesses =
        selection.deploysAtRunTime()
            || sources.mainCodeHas(
                "JavaDelegate",
                "startProcessInstance",
                "createProcessInstanceBy",
                "DecisionService");
    if (build.servesRest() && !usesProcesses) items.add(ONLY_SERVER, directory, 0);
    else
      items.unchecked(
          directory,
          0,
          "the application has no BPMN or DMN file",
          "Run skep convert --starter on the models that the application uses.");
  }

  /// A model of the tests matters only if it keeps their context from starting.
  private void reportErrors(Path file, Conversion conversion) {
    for (Finding finding : conversion.findings())
      if (finding.severity() == Severity.ERROR) report(file, finding, Effect.STOPS_STARTUP);
  }

  private void checkModel(Path file, Resource model, Conversion conversion, boolean isAtStartup) {
    for (Finding finding : conversion.findings()) {
      switch (finding.severity()) {
        case NOTE -> {}
        case REVIEW -> report(file, finding, Effect.CAN_DIFFER);
        case HANDWORK -> report(file, finding, Effect.CHANGES_BEHAVIOR);
        case ERROR ->
            report(file, finding, isAtStartup ? Effect.STOPS_STARTUP : Effect.CHANGES_BEHAVIOR);
      }
    }
    if (model.kind() != Resource.Kind.BPMN) return;
    if (!conversion.isChanged() && !conversion.has(Severity.ERROR)) items.add(CONVERTED, file, 0);
    try {
      Element definitions = Document.parse(DecodedText.of(model.content())).root();
      for (Element each : definitions.tree()) elements.check(file, each);
      processes.addAll(SourceProcess.in(file, definitions));
    } catch (UnreadableException _) {
      // Its conversion reports that.
    }
  }

  private void report(Path file, Finding finding, Effect effect) {
    Work work = effect == Effect.CAN_DIFFER ? Work.NONE : Work.EDIT;
    Obstacle obstacle =
        ofFindings.computeIfAbsent(
            effect + VALUES.matcher(finding.message()).replaceAll(""),
            _ -> new Obstacle(effect, work, finding.message(), finding.advice()));
    String element = finding.elementId().isEmpty() ? "" : finding.elementId() + ": ";
    items.add(obstacle, file, finding.line(), "", element + finding.message(), finding.advice());
  }
}
