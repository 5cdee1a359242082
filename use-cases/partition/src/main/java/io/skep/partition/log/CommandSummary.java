package io.skep.partition.log;

import io.skep.domain.engine.Command;
import java.lang.reflect.RecordComponent;
import java.util.Set;
import java.util.StringJoiner;

/// Describes a command for operators. It shows only keys and the IDs from models, so that a new
/// command cannot reveal variables, correlation keys, business IDs or credentials.
///
/// @param kind such as `CompleteJob`
/// @param subject such as `jobKey=2251799813685249`; empty if the command names nothing
public record CommandSummary(String kind, String subject) {
  private static final Set<String> SHOWN_TEXTS =
      Set.of("bpmnProcessId", "processId", "decisionId", "elementId", "jobType", "tenantId");
  private static final Set<String> NAMED_BY_MODELS =
      Set.of(
          "ActivateJobs.type",
          "StreamJobs.type",
          "PublishMessage.name",
          "CorrelateAtOnce.name",
          "BroadcastSignal.name");
  private static final int MAX_TEXT = 100;

  /// Describes a command, with or without its envelopes.
  public static CommandSummary of(Command command) {
    Command own = command.itself();
    var subject = new StringJoiner(" ");
    if (own instanceof Record fields) describe(fields, subject);
    return new CommandSummary(own.getClass().getSimpleName(), subject.toString());
  }

  private static void describe(Record fields, StringJoiner subject) {
    for (RecordComponent component : fields.getClass().getRecordComponents()) {
      String name = component.getName();
      boolean isKey = name.equals("key") || name.endsWith("Key");
      boolean isShown =
          SHOWN_TEXTS.contains(name)
              || NAMED_BY_MODELS.contains(fields.getClass().getSimpleName() + "." + name);
      switch (valueOf(component, fields)) {
        case Long key when isKey && key > 0 -> subject.add(name + "=" + key);
        case String text when isShown && !text.isEmpty() -> subject.add(name + "=" + oneLine(text));
        case Record nested -> describe(nested, subject);
        default -> {}
      }
    }
  }

  /// An empty text for `null`, and for the component of a record that is not public.
  private static Object valueOf(RecordComponent component, Record fields) {
    try {
      Object value = component.getAccessor().invoke(fields);
      return value == null ? "" : value;
    } catch (ReflectiveOperationException _) {
      return "";
    }
  }

  private static String oneLine(String text) {
    return text.substring(0, Math.min(text.length(), MAX_TEXT)).replaceAll("\\p{C}", "?");
  }

  @Override
  public String toString() {
    return (kind + " " + subject).strip();
  }
}
