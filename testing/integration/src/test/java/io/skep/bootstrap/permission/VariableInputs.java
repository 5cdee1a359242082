package io.skep.bootstrap.permission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.grpc.MethodDescriptor;
import io.skep.adapter.rest.ApiDescription;
import java.io.IOException;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/// Finds the request properties that take variables, in `openapi.yaml`, the gRPC descriptors and
/// the MCP tools' schemas. An input is a route and a path, such as `gRPC CompleteJob
/// result.activateElements.variables`.
public final class VariableInputs {
  /// These select variables and set none.
  private static final Set<String> SELECTORS =
      Set.of("filter", "instanceFilter", "fetchVariable", "fetchVariables");

  /// No schema describes `/v1`, so each of its commands needs a write unless it is listed here.
  private static final String V1_WITHOUT_VARIABLES =
      "(GET|DELETE) .*|.*/(search|assign|unassign|assignment)|PATCH /v1/user-tasks/\\{}";

  /// Nor does one describe `/engine-rest`. Its `PUT` of one variable shares the code of the `POST`.
  private static final Set<String> ENGINE_REST =
      Set.of(
          "POST /engine-rest/external-task/{}/complete variables",
          "POST /engine-rest/external-task/{}/failure variables",
          "POST /engine-rest/external-task/{}/failure localVariables",
          "POST /engine-rest/external-task/{}/bpmnError variables",
          "POST /engine-rest/process-definition/key/{}/start variables",
          "POST /engine-rest/process-instance/{}/variables modifications",
          "POST /engine-rest/task/{}/variables modifications",
          "POST /engine-rest/task/{}/localVariables modifications",
          "POST /engine-rest/execution/{}/localVariables modifications",
          "POST /engine-rest/task/{}/complete variables",
          "POST /engine-rest/message processVariables",
          "POST /engine-rest/signal variables");

  private final JsonNode openApi;
  private final Set<String> inputs = new TreeSet<>();

  private VariableInputs() throws IOException {
    try (var file = ApiDescription.class.getResourceAsStream("openapi.yaml")) {
      openApi = new YAMLMapper().readTree(file);
    }
  }

  /// Returns all inputs that the APIs declare.
  public static Set<String> declared(McpTools tools) throws IOException {
    var found = new VariableInputs();
    found.addRoutes();
    for (MethodDescriptor<?, ?> method : GatewayGrpc.getServiceDescriptor().getMethods()) {
      var marshaller = (MethodDescriptor.PrototypeMarshaller<?>) method.getRequestMarshaller();
      found.add(
          "gRPC " + method.getBareMethodName() + " ",
          ((Message) marshaller.getMessagePrototype()).getDescriptorForType());
    }
    for (String tool : tools.calls()) found.add(tool + " ", tools.schemaOf(tool));
    for (Row row : Row.all()) {
      String route = Row.routeOf(row.call());
      if (route.contains(" /v1/") && !route.matches(V1_WITHOUT_VARIABLES))
        found.inputs.add(route + " variables");
    }
    found.inputs.addAll(ENGINE_REST);
    return found.inputs;
  }

  /// Returns the inputs that have a line in `writes.txt`.
  public static Set<String> tested() {
    return new TreeSet<>(Write.all().stream().map(Write::input).toList());
  }

  private void addRoutes() {
    for (var path : openApi.get("paths").properties()) {
      for (var method : path.getValue().properties()) {
        String route = Row.routeOf(method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey());
        add(route + " ", method.getValue().path("requestBody"));
      }
    }
  }

  private void add(String prefix, JsonNode schema) {
    if (schema.isArray()) schema.forEach(each -> add(prefix, each));
    for (var keyword : schema.properties()) {
      switch (keyword.getKey()) {
        case "$ref" -> add(prefix, openApi.at(keyword.getValue().asText().substring(1)));
        case "properties" -> {
          for (var property : keyword.getValue().properties()) {
            String name = property.getKey();
            if (SELECTORS.contains(name)) continue;
            if (takesVariables(name)) inputs.add(prefix + name);
            else add(prefix + name + ".", property.getValue());
          }
        }
        default -> add(prefix, keyword.getValue());
      }
    }
  }

  private void add(String prefix, Descriptor message) {
    for (FieldDescriptor field : message.getFields()) {
      String name = field.getName();
      if (SELECTORS.contains(name)) continue;
      if (takesVariables(name)) inputs.add(prefix + name);
      else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
        add(prefix + name + ".", field.getMessageType());
    }
  }

  private static boolean takesVariables(String name) {
    return name.matches("(variable|.*Variable)s?|memberUpdates");
  }
}
