package io.skep.mover.camunda8.records;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The value types that an import reads, and that an exporter can leave out one by one.
enum RecordType {
  PROCESS_INSTANCE,
  VARIABLE,
  JOB,
  USER_TASK,
  INCIDENT,
  TIMER,
  MESSAGE,
  MESSAGE_SUBSCRIPTION,
  PROCESS_MESSAGE_SUBSCRIPTION,
  MESSAGE_START_EVENT_SUBSCRIPTION,
  SIGNAL_SUBSCRIPTION,
  PROCESS_EVENT,
  PROCESS_INSTANCE_CREATION,
  PROCESS_INSTANCE_MIGRATION,
  PROCESS,
  DECISION_REQUIREMENTS,
  FORM;

  private static final Pattern NEXT_WORD = Pattern.compile("_([a-z])");
  private static final Map<String, RecordType> BY_NAME =
      Arrays.stream(values()).collect(Collectors.toMap(RecordType::name, type -> type));

  /// `null` for any other value type.
  static @Nullable RecordType named(String valueType) {
    return BY_NAME.get(valueType);
  }

  /// The argument that switches it on in the Elasticsearch and OpenSearch exporters.
  String setting() {
    return "index."
        + NEXT_WORD
            .matcher(name().toLowerCase(Locale.ROOT))
            .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
  }
}
