package io.skep.mover.camunda8.records;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The summary's warnings about value types that the source may lack. Any thread may call.
final class TypeWarnings {
  /// Their absence can be why an instance seems to be in the middle of a step.
  private static final List<RecordType> OF_UNFINISHED_STEPS =
      List.of(RecordType.JOB, RecordType.INCIDENT, RecordType.PROCESS_EVENT);

  private final ExportedTypes types;
  private final Set<RecordType> reported = ConcurrentHashMap.newKeySet();

  TypeWarnings(ExportedTypes types) {
    this.types = types;
  }

  /// Remembers the types that the notes of an instance name, for the settings in the summary.
  void add(Collection<RecordType> ofInstance) {
    reported.addAll(ofInstance);
  }

  /// To be appended to the refusal of such an instance; empty if no type is suspected.
  String hint() {
    List<RecordType> absent = OF_UNFINISHED_STEPS.stream().filter(types::lacks).toList();
    if (absent.isEmpty()) return "";
    return ". The cause may be that the source has no records of the types %s. %s"
        .formatted(absent, ExportedTypes.remedy(absent));
  }

  /// @param keepsMessages whether buffered messages are moved
  /// @param lacksFiles whether models refer to files that the source does not have
  List<String> sentences(boolean keepsMessages, boolean lacksFiles) {
    var sentences = new ArrayList<String>();
    Set<RecordType> named = EnumSet.noneOf(RecordType.class);
    named.addAll(reported);
    for (RecordType type : Arrays.stream(RecordType.values()).filter(types::mayLack).toList()) {
      String consequence = consequence(type, keepsMessages, lacksFiles);
      if (consequence == null) continue;
      named.add(type);
      sentences.add(
          "%s. If its exporter leaves them out, %s".formatted(types.absence(type), consequence));
    }
    if (!named.isEmpty()) sentences.add(ExportedTypes.remedy(named));
    return sentences;
  }

  /// `null` if nothing is lost beyond what [TypeCheck] reports for each instance.
  private static @Nullable String consequence(
      RecordType type, boolean keepsMessages, boolean lacksFiles) {
    return switch (type) {
      case PROCESS_INSTANCE -> "running instances are not seen";
      case PROCESS -> "the models are not imported";
      case INCIDENT -> "open incidents are not imported";
      case MESSAGE -> "buffered messages are not imported";
      case PROCESS_INSTANCE_CREATION ->
          "instructions to terminate an instance after an element are not imported";
      case MESSAGE_SUBSCRIPTION, MESSAGE_START_EVENT_SUBSCRIPTION ->
          keepsMessages ? "a process may get a buffered message a second time" : null;
      case DECISION_REQUIREMENTS -> lacksFiles ? "decisions are not imported" : null;
      case FORM -> lacksFiles ? "forms are not imported" : null;
      case VARIABLE,
          JOB,
          USER_TASK,
          TIMER,
          PROCESS_MESSAGE_SUBSCRIPTION,
          SIGNAL_SUBSCRIPTION,
          PROCESS_EVENT,
          PROCESS_INSTANCE_MIGRATION ->
          null;
    };
  }
}
