package io.skep.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivatedJob;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.BrokerInfo;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceWithResultRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.PublishMessageRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.TopologyResponse;
import io.grpc.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/// The JSON of the REST API, as of Camunda 8.8, from and to the messages of gRPC. It has the fields
/// that the load generator uses.
final class RestBodies {
  private static final JsonFactory JSON = new JsonFactory();
  private static final int MOST_QUOTED_BYTES = 200;

  private RestBodies() {}

  private interface Writer {
    void write(JsonGenerator json) throws IOException;
  }

  private interface FieldReader {
    /// The parser is at the field's value, which is skipped unless this reads it.
    void read(String name) throws IOException;
  }

  static byte[] of(CreateProcessInstanceRequest request) {
    return object(json -> creation(json, request));
  }

  static byte[] of(CreateProcessInstanceWithResultRequest request) {
    return object(
        json -> {
          creation(json, request.getRequest());
          json.writeBooleanField("awaitCompletion", true);
          json.writeNumberField("requestTimeout", request.getRequestTimeout());
        });
  }

  private static void creation(JsonGenerator json, CreateProcessInstanceRequest request)
      throws IOException {
    json.writeStringField("processDefinitionId", request.getBpmnProcessId());
    variables(json, request.getVariables());
  }

  static byte[] of(ActivateJobsRequest request) {
    return object(
        json -> {
          json.writeStringField("type", request.getType());
          json.writeStringField("worker", request.getWorker());
          json.writeNumberField("timeout", request.getTimeout());
          json.writeNumberField("maxJobsToActivate", request.getMaxJobsToActivate());
          json.writeNumberField("requestTimeout", request.getRequestTimeout());
          if (request.getFetchVariableCount() == 0) return;
          json.writeArrayFieldStart("fetchVariable");
          for (String name : request.getFetchVariableList()) json.writeString(name);
          json.writeEndArray();
        });
  }

  static byte[] of(CompleteJobRequest request) {
    return withVariables(request.getVariables());
  }

  static byte[] of(PublishMessageRequest request) {
    return object(
        json -> {
          json.writeStringField("name", request.getName());
          json.writeStringField("correlationKey", request.getCorrelationKey());
          json.writeNumberField("timeToLive", request.getTimeToLive());
          variables(json, request.getVariables());
        });
  }

  /// @param variables a JSON object, or empty
  static byte[] withVariables(String variables) {
    return object(json -> variables(json, variables));
  }

  private static void variables(JsonGenerator json, String variables) throws IOException {
    if (variables.isEmpty()) return;
    json.writeFieldName("variables");
    json.writeRawValue(variables);
  }

  private static byte[] object(Writer fields) {
    var bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = JSON.createGenerator(bytes)) {
      json.writeStartObject();
      fields.write(json);
      json.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  static TopologyResponse topology(byte[] body) throws IOException {
    var topology = TopologyResponse.newBuilder();
    try (JsonParser json = open(body)) {
      fields(
          json,
          name -> {
            switch (name) {
              case "gatewayVersion" -> topology.setGatewayVersion(json.getValueAsString(""));
              case "partitionsCount" -> topology.setPartitionsCount(json.getValueAsInt());
              case "brokers" -> {
                while (hasItem(json)) {
                  topology.addBrokers(BrokerInfo.getDefaultInstance());
                  json.skipChildren();
                }
              }
              default -> {}
            }
          });
    }
    return topology.build();
  }

  static CreateProcessInstanceResponse created(byte[] body) throws IOException {
    var created = CreateProcessInstanceResponse.newBuilder();
    try (JsonParser json = open(body)) {
      fields(
          json,
          name -> {
            if (name.equals("processInstanceKey"))
              created.setProcessInstanceKey(json.getValueAsLong());
          });
    }
    return created.build();
  }

  static ActivateJobsResponse jobs(byte[] body) throws IOException {
    var jobs = ActivateJobsResponse.newBuilder();
    try (JsonParser json = open(body)) {
      fields(
          json,
          name -> {
            while (name.equals("jobs") && hasItem(json)) jobs.addJobs(job(json, body));
          });
    }
    return jobs.build();
  }

  private static ActivatedJob job(JsonParser json, byte[] body) throws IOException {
    var job = ActivatedJob.newBuilder();
    fields(
        json,
        name -> {
          switch (name) {
            case "jobKey" -> job.setKey(json.getValueAsLong());
            case "processInstanceKey" -> job.setProcessInstanceKey(json.getValueAsLong());
            case "elementId" -> job.setElementId(json.getValueAsString(""));
            case "variables" -> job.setVariables(asItIs(json, body));
            case "userTask" -> {
              if (json.currentToken() == JsonToken.VALUE_NULL) return;
              fields(
                  json,
                  inner -> {
                    if (inner.equals("userTaskKey"))
                      job.getUserTaskBuilder().setUserTaskKey(json.getValueAsLong());
                  });
            }
            default -> {}
          }
        });
    return job.build();
  }

  private static String asItIs(JsonParser json, byte[] body) throws IOException {
    int from = (int) json.currentTokenLocation().getByteOffset();
    json.skipChildren();
    return new String(body, from, (int) json.currentLocation().getByteOffset() - from, UTF_8);
  }

  /// Converts an error response to a gRPC status. Overload appears as 429, or as 503 with a title.
  static Status problem(int httpStatus, byte[] body) {
    String text = new String(body, UTF_8);
    Status status =
        switch (httpStatus) {
          case 400 -> Status.INVALID_ARGUMENT;
          case 401 -> Status.UNAUTHENTICATED;
          case 403 -> Status.PERMISSION_DENIED;
          case 404 -> Status.NOT_FOUND;
          case 409 -> Status.FAILED_PRECONDITION;
          case 429 -> Status.RESOURCE_EXHAUSTED;
          case 500 -> Status.INTERNAL;
          case 502, 503 ->
              "RESOURCE_EXHAUSTED".equals(field(text, "title"))
                  ? Status.RESOURCE_EXHAUSTED
                  : Status.UNAVAILABLE;
          case 504 -> Status.DEADLINE_EXCEEDED;
          default -> Status.UNKNOWN;
        };
    String detail = field(text, "detail");
    if (detail == null)
      detail = new String(body, 0, Math.min(body.length, MOST_QUOTED_BYTES), UTF_8);
    return status.withDescription(("HTTP " + httpStatus + " " + detail).strip());
  }

  /// Reads no further than to that field.
  ///
  /// @return its text, or `null` if this is no JSON object with a string or number of that name
  static String field(String object, String name) {
    try (JsonParser json = JSON.createParser(object)) {
      if (json.nextToken() != JsonToken.START_OBJECT) return null;
      for (String next; (next = json.nextFieldName()) != null; json.skipChildren()) {
        json.nextToken();
        if (next.equals(name)) return json.getValueAsString();
      }
      return null;
    } catch (IOException _) {
      return null;
    }
  }

  private static JsonParser open(byte[] body) throws IOException {
    JsonParser json = JSON.createParser(body);
    json.nextToken();
    return json;
  }

  private static void fields(JsonParser json, FieldReader reader) throws IOException {
    if (json.currentToken() != JsonToken.START_OBJECT) {
      throw new JsonParseException(json, "Expected an object, but got " + json.currentToken());
    }
    for (String name; (name = json.nextFieldName()) != null; json.skipChildren()) {
      json.nextToken();
      reader.read(name);
    }
  }

  /// Moves to the next object of an array.
  private static boolean hasItem(JsonParser json) throws IOException {
    return !json.currentToken().isScalarValue() && json.nextToken() != JsonToken.END_ARRAY;
  }
}
