package io.skep.mover.camunda8.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.api.ClientException;
import io.skep.mover.camunda8.draft.DeployedFile;
import io.skep.mover.camunda8.draft.DeployedFile.Kind;
import io.skep.mover.camunda8.draft.Library;
import io.skep.mover.model.Outline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Gathers what was deployed. Each partition may have a record of it.
final class DeployedRecords {
  private static final Pattern WITH_VERSION = Pattern.compile("(.+)@(\\d{1,9})");

  /// A BPMN file of `--model`.
  ///
  /// @param version 0 for any
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Given(String name, byte[] content, Outline outline, int version) {
    /// @param argument `FILE` or `FILE@VERSION`
    static Given of(String argument) {
      var parts = WITH_VERSION.matcher(argument);
      boolean hasVersion = parts.matches();
      Path file = Path.of(hasVersion ? parts.group(1) : argument);
      try {
        byte[] content = Files.readAllBytes(file);
        String name = String.valueOf(file.getFileName());
        int version = hasVersion ? Integer.parseInt(parts.group(2)) : 0;
        return new Given(name, content, Outline.of(name, content), version);
      } catch (IOException e) {
        throw new ClientException(
            "Expected to read a model from %s, but %s".formatted(file, ClientException.reason(e)),
            e);
      }
    }

    boolean has(String processId, long wanted) {
      return (version == 0 || version == wanted)
          && outline.processes().stream().anyMatch(each -> each.id().equals(processId));
    }
  }

  private final Map<Long, DeployedFile> files = new HashMap<>();
  private final Map<Long, Integer> partitions = new HashMap<>();
  private final Set<Long> deleted = new HashSet<>();
  private final Map<Long, String> withoutContent = new HashMap<>();

  /// Takes any event.
  void add(Event event) {
    switch (event.type()) {
      case "PROCESS" -> add(event, Kind.PROCESS, "processDefinitionKey", "bpmnProcessId");
      case "DECISION_REQUIREMENTS" ->
          add(event, Kind.DECISIONS, "decisionRequirementsKey", "decisionRequirementsId");
      case "FORM" -> add(event, Kind.FORM, "formKey", "formId");
      case "RESOURCE" -> add(event, Kind.OTHER, "resourceKey", "resourceId");
      default -> {}
    }
  }

  private void add(Event event, Kind kind, String keyField, String idField) {
    long key = event.number(keyField);
    if (event.intent().endsWith("DELETED")) deleted.add(key);
    if (!event.intent().equals("CREATED")) return;
    if (partitions.getOrDefault(key, Integer.MAX_VALUE) <= event.partition()) return;
    partitions.put(key, event.partition());
    byte[] content = contentOf(event);
    if (content.length == 0) {
      withoutContent.put(key, event.text("resourceName"));
      return;
    }
    // What one command has caused on one partition was deployed together.
    long deployment =
        event.sourcePosition() <= 0
            ? 0
            : ((long) event.partition() << Event.COUNTER_BITS) + event.sourcePosition();
    int version =
        (int) event.number(kind == Kind.DECISIONS ? "decisionRequirementsVersion" : "version");
    files.put(
        key,
        new DeployedFile(
            kind,
            key,
            event.tenantId(),
            event.text(idField),
            version,
            event.text("resourceName"),
            content,
            deployment));
  }

  private static byte[] contentOf(Event event) {
    if (!event.text("resourceProp").isEmpty()) return event.text("resourceProp").getBytes(UTF_8);
    try {
      return Base64.getDecoder().decode(event.text("resource"));
    } catch (IllegalArgumentException _) {
      return new byte[0];
    }
  }

  /// What is not deleted, and the models of running instances.
  ///
  /// @param used an event of a running instance for each model, by the model's key
  /// @param given stand for used models that have no record
  Library library(Map<Long, Event> used, List<Given> given) {
    var library = new Library();
    files.forEach(
        (key, file) -> {
          if (!deleted.contains(key) || used.containsKey(key)) library.add(file);
        });
    used.forEach(
        (key, event) -> {
          if (library.has(key)) return;
          String id = event.text("bpmnProcessId");
          int version = (int) event.number("version");
          given.stream()
              .filter(model -> model.has(id, version))
              .max(Comparator.comparingInt(Given::version))
              .map(
                  model ->
                      new DeployedFile(
                          Kind.PROCESS,
                          key,
                          event.tenantId(),
                          id,
                          version,
                          model.name(),
                          model.content(),
                          0))
              .ifPresent(library::add);
        });
    files.clear();
    return library;
  }

  List<String> losses() {
    var names = new TreeSet<String>();
    withoutContent.forEach(
        (key, name) -> {
          if (!deleted.contains(key)) names.add(name);
        });
    var losses = new ArrayList<String>();
    if (!names.isEmpty())
      losses.add(
          "The records do not have the content of these files; deploy them yourself: "
              + String.join(", ", names));
    return losses;
  }
}
