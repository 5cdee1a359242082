package io.skep.adapter.export.typed;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.camunda.zeebe.protocol.record.Agent;
import io.camunda.zeebe.protocol.record.ChannelType;
import io.camunda.zeebe.protocol.record.Record;
import io.camunda.zeebe.protocol.record.RecordType;
import io.camunda.zeebe.protocol.record.RecordValue;
import io.camunda.zeebe.protocol.record.RejectionType;
import io.camunda.zeebe.protocol.record.ValueType;
import io.camunda.zeebe.protocol.record.intent.Intent;
import io.skep.adapter.export.stream.JsonBytes;
import io.skep.adapter.export.stream.StoredRecord;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A stored record as the exporter API presents it. It is immutable, so exporters may keep it. Its
/// typed value and its JSON are built on first use.
public final class TypedRecord implements Record<RecordValue> {
  private static final long NO_REFERENCE = -1;

  /// The version of the values' format. Skep has had only one.
  private static final int RECORD_VERSION = 1;

  /// The key under which Zeebe's records name the user who sent a command.
  private static final String USERNAME = "authorized_username";

  /// Enough for the text of most records, in bytes.
  private static final int ROOM_BYTES = 4096;

  /// A buffer for building JSON text. Exporters may request the text on any thread.
  private static final ThreadLocal<JsonBytes> ROOM =
      ThreadLocal.withInitial(() -> new JsonBytes(ROOM_BYTES));

  private final int partitionId;
  private final String brokerVersion;
  private final StoredRecord stored;
  private final RecordTypes types;
  private @Nullable String json;
  private @Nullable RecordValue value;

  /// @param brokerVersion the Zeebe version whose protocol the records follow
  TypedRecord(int partitionId, String brokerVersion, StoredRecord stored, RecordTypes types) {
    this.partitionId = partitionId;
    this.brokerVersion = brokerVersion;
    this.stored = stored;
    this.types = types;
  }

  @Override
  public long getPosition() {
    return stored.position();
  }

  @Override
  public long getSourceRecordPosition() {
    return stored.sourcePosition();
  }

  @Override
  public long getKey() {
    return stored.key();
  }

  @Override
  public long getTimestamp() {
    return stored.timestampMs();
  }

  @Override
  public Intent getIntent() {
    return types.intent();
  }

  @Override
  public int getPartitionId() {
    return partitionId;
  }

  @Override
  public RecordType getRecordType() {
    return types.recordType();
  }

  @Override
  public RejectionType getRejectionType() {
    return stored.rejectionType().isEmpty()
        ? RejectionType.NULL_VAL
        : RejectionType.valueOf(stored.rejectionType());
  }

  @Override
  public String getRejectionReason() {
    return stored.rejectionReason();
  }

  @Override
  public String getBrokerVersion() {
    return brokerVersion;
  }

  @Override
  public Map<String, Object> getAuthorizations() {
    return stored.username().isEmpty() ? Map.of() : Map.of(USERNAME, stored.username());
  }

  /// Returns `null`, because no record is attributed to an agent.
  @Override
  public @Nullable Agent getAgent() {
    return null;
  }

  @Override
  public ChannelType getRequestChannelType() {
    return ChannelType.NULL_VAL;
  }

  @Override
  public String getRequestToolName() {
    return "";
  }

  @Override
  public int getRecordVersion() {
    return RECORD_VERSION;
  }

  @Override
  public ValueType getValueType() {
    return types.valueType();
  }

  @Override
  public synchronized RecordValue getValue() {
    if (value == null) value = parse();
    return value;
  }

  private RecordValue parse() {
    JsonBytes exact = room();
    shape().exact(stored.value(), exact);
    String text = exact.toString();
    try {
      Map<?, ?> said = TypedValue.JSON.readValue(text, Map.class);
      return (RecordValue) TypedValue.of(types.valueClass(), said, text);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "Expected record %d to hold JSON, but: %s".formatted(getPosition(), e.getMessage()), e);
    }
  }

  /// Returns an empty buffer. The buffer for a large record is not reused.
  private JsonBytes room() {
    if (stored.value().length > ROOM_BYTES)
      return new JsonBytes(stored.value().length + ROOM_BYTES);
    JsonBytes room = ROOM.get();
    room.cutTo(0);
    return room;
  }

  private Shape shape() {
    return Shape.of(types.valueClass(), stored.shape(), stored.value());
  }

  @Override
  public long getOperationReference() {
    return stored.operationReference() == 0 ? NO_REFERENCE : stored.operationReference();
  }

  @Override
  public long getBatchOperationReference() {
    return stored.batchKey() == 0 ? NO_REFERENCE : stored.batchKey();
  }

  @Override
  public Record<RecordValue> copyOf() {
    return this;
  }

  @Override
  public synchronized String toJson() {
    if (json != null) return json;
    JsonBytes text = room();
    beforeValue(text);
    shape().exact(stored.value(), text);
    afterValue(text);
    json = text.toString();
    return json;
  }

  /// Writes the record like [#toJson], but includes Skep's fields that the protocol lacks.
  public void writeWhole(JsonBytes to) {
    Shape shape = shape();
    beforeValue(to);
    shape.whole(stored.value(), to);
    afterValue(to);
  }

  private void beforeValue(JsonBytes to) {
    to.ascii("{\"partitionId\":").number(partitionId);
    to.ascii(",\"position\":").number(stored.position());
    to.ascii(",\"sourceRecordPosition\":").number(stored.sourcePosition());
    to.ascii(",\"key\":").number(stored.key());
    to.ascii(",\"timestamp\":").number(stored.timestampMs());
    to.ascii(",\"recordType\":\"").ascii(stored.kind().name());
    to.ascii("\",\"valueType\":\"").ascii(stored.valueType());
    to.ascii("\",\"intent\":\"").ascii(stored.intent());
    to.ascii("\",\"rejectionType\":\"").ascii(getRejectionType().name());
    to.ascii("\",\"rejectionReason\":").quoted(stored.rejectionReason());
    to.ascii(",\"value\":");
  }

  private void afterValue(JsonBytes to) {
    to.ascii(",\"brokerVersion\":").quoted(brokerVersion);
    to.ascii(",\"recordVersion\":").number(RECORD_VERSION);
    to.ascii(",\"authorizations\":{");
    if (!stored.username().isEmpty()) to.quoted(USERNAME).ascii(':').quoted(stored.username());
    to.ascii("},\"operationReference\":").number(getOperationReference());
    to.ascii(",\"batchOperationReference\":").number(getBatchOperationReference()).ascii('}');
  }

  @Override
  public String toString() {
    return toJson();
  }
}
