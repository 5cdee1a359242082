package io.skep.converter.application;

import io.skep.converter.Conversion;
import io.skep.converter.Converter;
import io.skep.converter.Finding;
import io.skep.converter.Resource;
import io.skep.converter.application.Verdict.Kind;
import io.skep.converter.xml.DecodedText;
import io.skep.converter.xml.Document;
import io.skep.converter.xml.Element;
import io.skep.converter.xml.UnreadableException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Converts an application's models as the starter will, and checks the code that they refer to.
final class ModelCheck {
  private static final Pattern CASE_MODEL = Pattern.compile(".*\\.cmmn(1[01]\\.xml)?");
  private static final Pattern BEAN = Pattern.compile("[$#]\\{\\s*(\\w+)\\s*}");

  /// The conversion has a finding for these keys if they need work.
  private static final Pattern KNOWN_FORM =
      Pattern.compile("(?s)(embedded|camunda-forms|operaton-forms):.*");

  private static final String CHECK_LIBRARY =
      "If it comes from a library, run skep convert on that library's sources too.";

  private final List<Path> files;
  private final Sources sources;
  private final BuildCheck build;
  private final Items items;

  ModelCheck(List<Path> files, Sources sources, BuildCheck build, Items items) {
    this.build = build;
    this.files = files;
    this.sources = sources;
    this.items = items;
  }

  void check(Path directory, Converter converter) {
    for (Path file : onClassPath(directory, files.stream().filter(ModelCheck::isCase).toList()))
      items.add(
          Kind.REASON,
          file,
          0,
          "The application has a CMMN case, and Skep does not run CMMN.",
          "Model the case in BPMN, for example as an ad-hoc sub-process.");
    Map<Path, Resource> models = read(directory);
    if (models.values().stream().noneMatch(model -> model.kind() != Resource.Kind.FORM))
      items.unchecked(
          directory,
          0,
          "the directory has no BPMN or DMN file",
          "Run skep convert --starter on the models that the application uses.");
    List<Conversion> conversions = converter.convert(List.copyOf(models.values()));
    int index = 0;
    for (var model : models.entrySet())
      checkModel(model.getKey(), model.getValue(), conversions.get(index++));
  }

  private static boolean isCase(Path file) {
    return CASE_MODEL.matcher(file.toString()).matches();
  }

  /// Leaves out drawings in directories such as `docs`, if the application has a `src` directory.
  private List<Path> onClassPath(Path directory, List<Path> models) {
    if (files.stream().noneMatch(file -> isInSources(directory, file))) return models;
    return models.stream().filter(file -> !isDrawing(directory, file)).toList();
  }

  private static boolean isInSources(Path directory, Path file) {
    return hasDirectory(directory.relativize(file), "src");
  }

  private static boolean isDrawing(Path directory, Path file) {
    Path relative = directory.relativize(file);
    return !hasDirectory(relative, "src") && hasDirectory(relative, "docs?|documentation");
  }

  private static boolean hasDirectory(Path path, String pattern) {
    for (Path name : path) if (name.toString().matches(pattern)) return true;
    return false;
  }

  private Map<Path, Resource> read(Path directory) {
    var models = new LinkedHashMap<Path, Resource>();
    List<Path> found = files.stream().filter(file -> Converter.reads(file.toString())).toList();
    for (Path file : onClassPath(directory, found)) {
      try {
        String name = file.toString().replace(File.separatorChar, '/');
        models.put(file, new Resource(name, Files.readAllBytes(file)));
      } catch (IOException e) {
        items.unchecked(file, 0, "the file cannot be read (" + e + ")", "Make it readable.");
      }
    }
    return models;
  }

  private void checkModel(Path file, Resource model, Conversion conversion) {
    for (Finding finding : conversion.findings()) {
      if (finding.severity() == Finding.Severity.NOTE) continue;
      items.add(
          finding.severity() == Finding.Severity.REVIEW ? Kind.REVIEW : Kind.CHANGE,
          file,
          finding.line(),
          (finding.elementId().isEmpty() ? "" : finding.elementId() + ": ") + finding.message(),
          finding.advice());
    }
    if (model.kind() != Resource.Kind.BPMN) return;
    if (!conversion.isChanged() && !conversion.has(Finding.Severity.ERROR))
      items.unchecked(
          file,
          0,
          "the model is converted already or is for Camunda 8, so its remaining work is unknown",
          "Keep the original model in the application. The starter converts it at startup.");
    try {
      for (Element each : Document.parse(DecodedText.of(model.content()).text()).root().tree())
        checkElement(file, each);
    } catch (UnreadableException _) {
      // Its conversion reports that.
    }
  }

  private void checkElement(Path file, Element element) {
    if (element.is("userTask")) checkTasklist(file);
    if (!element.is("documentation") && !element.is("text"))
      checkScript(file, element, element.text());
    for (Element.Attribute attribute : element.attributes()) {
      String value = attribute.value().strip();
      if (value.isEmpty()) continue;
      if (value.contains("${") || value.contains("#{")) checkScript(file, element, value);
      switch (attribute.name()) {
        case "formKey" -> checkForm(file, element, value);
        case "topic" -> checkWorkers(file);
        case "class" -> checkClass(file, element, value);
        case "delegateExpression" -> checkDelegate(file, element, value);
        case "resource" -> checkResource(file, element, value);
        default -> {}
      }
    }
  }

  private void checkTasklist(Path file) {
    if (!build.servesWebApplications() && !build.servesRest()) return;
    if (sources.mainCodeHas("TaskService") || sources.mainCodeHas("FormService")) return;
    items.add(
        Kind.CHANGE,
        file,
        0,
        "No code of the application completes these user tasks, and it no longer serves Tasklist or the engine's REST API.",
        "Give the users access to Skep's console, or point their task application at /engine-rest on Skep's gateway.");
  }

  private void checkWorkers(Path file) {
    if (!build.servesRest()) return;
    items.add(
        Kind.CHANGE,
        file,
        0,
        "The application no longer serves the REST API from which workers fetch these external tasks.",
        "Enable /engine-rest on Skep's gateway, and set the workers' base URL to it.");
  }

  private void checkScript(Path file, Element element, String script) {
    if (!script.contains("(")) return;
    for (Finding finding : sources.scanScript(script))
      items.add(Kind.CHANGE, file, element.line(), finding.message(), finding.advice());
  }

  private void checkForm(Path file, Element task, String key) {
    if (!task.is("userTask") || KNOWN_FORM.matcher(key).matches()) return;
    items.add(
        Kind.CHANGE,
        file,
        task.line(),
        "%s: The task has the external form '%s', which Skep's console does not open."
            .formatted(task.id(), key),
        "Build it as a form file in the Modeler, or check that your own task application gets the key.");
  }

  private void checkClass(Path file, Element element, String name) {
    if (sources.hasClass(name)) return;
    items.unchecked(
        file, element.line(), "the class %s is not in the sources".formatted(name), CHECK_LIBRARY);
  }

  private void checkDelegate(Path file, Element element, String expression) {
    Matcher bean = BEAN.matcher(expression);
    if (!bean.matches() || sources.mentions(bean.group(1))) return;
    items.unchecked(
        file,
        element.line(),
        "the bean %s is not in the sources".formatted(bean.group(1)),
        CHECK_LIBRARY);
  }

  private void checkResource(Path file, Element element, String resource) {
    String name = "/" + resource.replaceFirst("^(classpath|deployment):/*", "");
    List<Path> scripts =
        files.stream()
            .filter(each -> each.toString().replace(File.separatorChar, '/').endsWith(name))
            .toList();
    if (scripts.isEmpty())
      items.unchecked(
          file,
          element.line(),
          "the script %s is not in the directory".formatted(resource),
          "Make sure that it is on the class path, and uses only supported calls.");
    for (Path script : scripts)
      for (Finding finding : sources.scanScript(items.read(script)))
        items.add(Kind.CHANGE, script, finding.line(), finding.message(), finding.advice());
  }
}
