package io.skep.adapter.export.typed;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.camunda.zeebe.protocol.record.Record;
import io.camunda.zeebe.protocol.record.RecordType;
import io.camunda.zeebe.protocol.record.RecordValue;
import io.camunda.zeebe.protocol.record.RejectionType;
import io.camunda.zeebe.protocol.record.ValueType;
import io.camunda.zeebe.protocol.record.intent.Intent;
import io.skep.adapter.export.stream.StoredRecord;
import io.skep.domain.json.Json;
import java.util.Map;

/// A record as exporters see it. Never changes, so that they may keep it.
public final class TypedRecord implements Record<RecordValue> {
  private static final long NO_REFERENCE = -1;

  /// Of the form of values. Ours has had one.
  private static final int RECORD_VERSION = 1;

  /// Under which Zeebe's records say who has asked for something.
  private static final String USERNAME = "authorized_username";

  private static final ObjectMapper JSON = new ObjectMapper();

  private final int partitionId;
  private final String brokerVersion;
  private final StoredRecord stored;
  private final RecordTypes types;
  private String json;
  private RecordValue value;

  /// @param brokerVersion that of Zeebe whose protocol is spoken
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
    String text = shape().exact(stored.value());
    try {
      Map<?, ?> said = JSON.readValue(text, Map.class);
      return (RecordValue) TypedValue.of(types.valueClass(), said, text);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "Expected record %d to hold JSON, but: %s".formatted(getPosition(), e.getMessage()), e);
    }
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
    if (json == null) json = json(shape().exact(stored.value()));
    return json;
  }

  /// As [#toJson], with what this engine says beyond the protocol.
  public String toWholeJson() {
    return json(shape().whole(stored.value()));
  }

  private String json(String value) {
    var text = new StringBuilder(360 + value.length());
    text.append("{\"partitionId\":").append(partitionId);
    text.append(",\"position\":").append(stored.position());
    text.append(",\"sourceRecordPosition\":").append(stored.sourcePosition());
    text.append(",\"key\":").append(stored.key());
    text.append(",\"timestamp\":").append(stored.timestampMs());
    text.append(",\"recordType\":\"").append(stored.kind());
    text.append("\",\"valueType\":\"").append(stored.valueType());
    text.append("\",\"intent\":\"").append(stored.intent());
    text.append("\",\"rejectionType\":\"").append(getRejectionType());
    text.append("\",\"rejectionReason\":");
    Json.appendQuoted(text, stored.rejectionReason());
    text.append(",\"value\":").append(value);
    text.append(",\"brokerVersion\":\"").append(brokerVersion);
    text.append("\",\"recordVersion\":").append(RECORD_VERSION);
    text.append(",\"authorizations\":{");
    if (!stored.username().isEmpty()) {
      text.append('"').append(USERNAME).append("\":");
      Json.appendQuoted(text, stored.username());
    }
    text.append("},\"operationReference\":").append(getOperationReference());
    text.append(",\"batchOperationReference\":").append(getBatchOperationReference());
    return text.append('}').toString();
  }

  @Override
  public String toString() {
    return toJson();
  }
}
