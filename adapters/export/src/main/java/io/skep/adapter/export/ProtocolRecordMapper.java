package io.skep.adapter.export;

import io.skep.adapter.export.stream.RecordKind;
import io.skep.adapter.export.stream.StoredRecord;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.admin.record.RecordContext;
import io.skep.domain.engine.process.element.ElementEvent.LifeEvent;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maps the engine's commands and events to the records of the Zeebe protocol that exporters
/// receive. A record that cannot be mapped becomes an `ERROR` record. Not thread-safe.
final class ProtocolRecordMapper {
  private static final Logger LOG = LoggerFactory.getLogger(ProtocolRecordMapper.class);

  private final int partitionId;
  private final JsonLine line = new JsonLine();
  private final Runnable onFallback;
  private final Set<Class<?>> failedKinds = new HashSet<>();
  private long fallbacks;

  /// The position of the last command.
  private long commandPosition;

  private Command command;

  /// The context and value of the last element lifecycle event. Most records are such events, and
  /// those of one element instance have the same value.
  private RecordContext lifeContext;

  private Value lifeValue;

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Value(long shape, byte[] tokens) {}

  /// @param onFallback runs for each record that cannot be converted
  ProtocolRecordMapper(int partitionId, Runnable onFallback) {
    this.onFallback = onFallback;
    this.partitionId = partitionId;
  }

  /// Remembers a command as the cause of the records that follow. Call it for every record, even
  /// one that is not converted.
  void follow(Record record) {
    if (!(record.content() instanceof Command next)) return;
    command = next;
    commandPosition = record.position();
  }

  /// Maps a record of the engine to its exported form.
  ///
  /// @return `null` for internal records, which are not exported; an `ERROR` record if the
  ///   conversion fails
  StoredRecord of(Record record) {
    try {
      return words(record);
    } catch (RuntimeException e) {
      report(record, e);
      return fallback(record, e);
    }
  }

  private void report(Record record, RuntimeException cause) {
    onFallback.run();
    fallbacks++;
    // A bug may hit every instance: after the first of each kind, only each doubling is logged.
    if (!failedKinds.add(record.content().getClass()) && Long.bitCount(fallbacks) != 1) return;
    LOG.error(
        "Could not export record {} of partition {}, a {}. An ERROR record replaces it ({} so far)",
        record.position(),
        partitionId,
        record.content().getClass().getSimpleName(),
        fallbacks,
        cause);
  }

  /// Builds the `ERROR` record. It omits the exception's message and stack trace, which may differ
  /// between replicas: a position must have the same content everywhere.
  private StoredRecord fallback(Record record, RuntimeException cause) {
    String rejected =
        record.rejection() == null ? "" : ", rejected as " + record.rejection().reason();
    RecordContext context = record.context();
    line.begin()
        .text(
            "exceptionMessage",
            "Expected to export a record of %s%s, but it failed with %s"
                .formatted(
                    record.content().getClass().getSimpleName(),
                    rejected,
                    cause.getClass().getName()))
        .number("errorEventPosition", record.position())
        .number(
            "processInstanceKey",
            context == null || context.place() == null ? -1 : context.place().processInstanceKey());
    return new StoredRecord(
        record.position(),
        record.sourcePosition(),
        record.key(),
        record.timestampMs(),
        RecordKind.EVENT,
        "ERROR",
        "CREATED",
        "",
        "",
        line.shape(),
        line.end(),
        record.origin().operationReference(),
        record.origin().username(),
        record.origin().batchKey());
  }

  private Value value(Record record, Vocabulary words) {
    RecordContext context = record.context();
    if (context == null || !(record.content() instanceof LifeEvent)) return write(words);
    if (!isAsBefore(context)) {
      lifeValue = write(words);
      lifeContext = context;
    }
    return lifeValue;
  }

  /// Compares by identity, because `equals` on a place would compare a whole model.
  @SuppressWarnings("ReferenceEquality")
  private boolean isAsBefore(RecordContext context) {
    return lifeContext != null
        && context.place() == lifeContext.place()
        && context.details() == lifeContext.details()
        && context.caller() == lifeContext.caller()
        && context.scopes().equals(lifeContext.scopes());
  }

  private Value write(Vocabulary words) {
    words.value().accept(line.begin());
    return new Value(line.shape(), line.end());
  }

  private StoredRecord words(Record record) {
    Vocabulary words =
        switch (record.content()) {
          case Event event ->
              EventVocabulary.of(
                  event,
                  record.context(),
                  record.sourcePosition() == commandPosition ? command : null);
          case Command command -> CommandVocabulary.of(command);
          default -> null;
        };
    if (words == null) return null;
    Value value = value(record, words);
    boolean isRejection = record.rejection() != null;
    RecordKind kind =
        isRejection
            ? RecordKind.COMMAND_REJECTION
            : record.content() instanceof Event ? RecordKind.EVENT : RecordKind.COMMAND;
    return new StoredRecord(
        record.position(),
        record.sourcePosition(),
        record.key(),
        record.timestampMs(),
        kind,
        words.valueType(),
        words.intent(),
        isRejection ? record.rejection().reason().name() : "",
        isRejection ? record.rejection().message() : "",
        value.shape(),
        value.tokens(),
        record.origin().operationReference(),
        record.origin().username(),
        record.origin().batchKey());
  }
}
