package io.skep.adapter.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.util.List;

/// The fields of the gateway protocol 8.10 that the generated code, which is of 8.9, lacks. It
/// keeps them as unknown fields. [LaterProtocol] describes them to reflection.
enum LaterField {
  POLL_WITH_LEASE("ActivateJobsRequest", Type.BOOL, "withLease", 9),
  STREAM_WITH_LEASE("StreamActivatedJobsRequest", Type.BOOL, "withLease", 8),
  JOB_PRIORITY("ActivatedJob", Type.INT32, "priority", 19),
  JOB_BUSINESS_ID("ActivatedJob", Type.STRING, "businessId", 20),
  JOB_LEASE("ActivatedJob", Type.OPTIONAL_STRING, "jobLeaseToken", 21),
  JOB_PHYSICAL_TENANT("ActivatedJob", Type.STRING, "physicalTenantId", 22),
  COMPLETION_LEASE("CompleteJobRequest", Type.OPTIONAL_STRING, "jobLeaseToken", 4),
  COMPLETION_BUSINESS_ID("CompleteJobRequest", Type.OPTIONAL_STRING, "businessId", 5),
  FAILURE_LEASE("FailJobRequest", Type.OPTIONAL_STRING, "jobLeaseToken", 6),
  ERROR_LEASE("ThrowErrorRequest", Type.OPTIONAL_STRING, "jobLeaseToken", 5),
  RETRIES_LEASE("UpdateJobRetriesRequest", Type.OPTIONAL_STRING, "jobLeaseToken", 4),
  TIMEOUT_LEASE("UpdateJobTimeoutRequest", Type.OPTIONAL_STRING, "jobLeaseToken", 4),
  MESSAGE_BUSINESS_ID("PublishMessageRequest", Type.OPTIONAL_STRING, "businessId", 7),
  PRIORITY_JOB_KEY("UpdateJobPriorityRequest", Type.INT64, "jobKey", 1),
  PRIORITY("UpdateJobPriorityRequest", Type.OPTIONAL_INT32, "priority", 2),
  PRIORITY_REFERENCE("UpdateJobPriorityRequest", Type.OPTIONAL_UINT64, "operationReference", 3),
  PRIORITY_LEASE("UpdateJobPriorityRequest", Type.OPTIONAL_STRING, "jobLeaseToken", 4),
  ASSIGNMENT_INSTANCE_KEY(
      "AssignProcessInstanceBusinessIdRequest", Type.INT64, "processInstanceKey", 1),
  ASSIGNMENT_BUSINESS_ID("AssignProcessInstanceBusinessIdRequest", Type.STRING, "businessId", 2);

  enum Type {
    BOOL,
    INT32,
    INT64,
    STRING,
    OPTIONAL_INT32,
    OPTIONAL_UINT64,
    OPTIONAL_STRING
  }

  final String messageName;
  final Type type;
  final String fieldName;
  final int number;

  LaterField(String messageName, Type type, String fieldName, int number) {
    this.messageName = messageName;
    this.type = type;
    this.fieldName = fieldName;
    this.number = number;
  }

  /// Whether a request has this field as a number.
  boolean hasNumber(Message request) {
    return !numbers(request).isEmpty();
  }

  /// 0 if the request has none. Of several the last counts, as in Protobuf.
  long number(Message request) {
    List<Long> all = numbers(request);
    return all.isEmpty() ? 0 : all.getLast();
  }

  boolean flag(Message request) {
    return number(request) != 0;
  }

  private List<Long> numbers(Message request) {
    UnknownFieldSet unknown = request.getUnknownFields();
    return unknown.isEmpty() ? List.of() : unknown.getField(number).getVarintList();
  }

  /// Empty if the request has none. Of several the last counts.
  String text(Message request) {
    UnknownFieldSet unknown = request.getUnknownFields();
    if (unknown.isEmpty()) return "";
    List<ByteString> all = unknown.getField(number).getLengthDelimitedList();
    return all.isEmpty() ? "" : all.getLast().toStringUtf8();
  }

  /// Adds the field, unless the value is 0.
  void write(long value, UnknownFieldSet.Builder to) {
    if (value != 0)
      to.mergeField(number, UnknownFieldSet.Field.newBuilder().addVarint(value).build());
  }

  /// Adds the field, unless the value is empty.
  void write(String value, UnknownFieldSet.Builder to) {
    if (!value.isEmpty()) to.mergeLengthDelimitedField(number, ByteString.copyFromUtf8(value));
  }
}
