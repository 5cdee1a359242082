package io.skep.bootstrap.mover;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Multipart;
import io.skep.api.Request;
import io.skep.bootstrap.InJvmCluster;
import io.skep.harness.ClusterSpec;
import io.skep.mover.http.SourceEndpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// A broker in this JVM, and its REST API. Bodies and models have ' for ".
final class Site implements AutoCloseable {
  final Endpoint api;
  final String address;
  private final InJvmCluster cluster;

  Site(Path directory, int partitions) {
    cluster = new InJvmCluster(ClusterSpec.in(directory).partitions(partitions).inMemory()).start();
    address = "http://127.0.0.1:" + cluster.restPort(0);
    api = SourceEndpoint.open(address + "/v2", Map.of());
  }

  /// A process that begins with the element `a`.
  static String model(String id, String elements) {
    return """
        <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' targetNamespace='t'
            xmlns:zeebe='http://camunda.org/schema/zeebe/1.0'>
          <process id='%s' isExecutable='true'>
            <startEvent id='start'/><sequenceFlow id='first' sourceRef='start' targetRef='a'/>%s
          </process>
        </definitions>"""
        .formatted(id, elements);
  }

  static String task(String id, String type) {
    return model(
        id,
        "<serviceTask id='a'><extensionElements><zeebe:taskDefinition type='%s'/></extensionElements></serviceTask>"
            .formatted(type));
  }

  static String caller(String id, String called, String binding) {
    return model(
        id,
        "<callActivity id='a'><extensionElements><zeebe:calledElement processId='%s' bindingType='%s'/></extensionElements></callActivity>"
            .formatted(called, binding));
  }

  /// Together. Each file is named by its id.
  void deploy(String... files) {
    deploy(new Multipart(), files);
  }

  void stage(String... files) {
    deploy(new Multipart().text("staged", "true"), files);
  }

  void deployWithRules(String rules, String... files) {
    deploy(new Multipart().text("rules", rules), files);
  }

  /// Stages a release, and returns its key; empty if the files equal the default versions.
  String release(String... files) {
    return api.send(withFiles(new Multipart(), files).postTo("/releases"))
        .at("/release/deploymentKey")
        .asText();
  }

  private void deploy(Multipart body, String... files) {
    api.send(withFiles(body, files).postTo("/deployments"));
  }

  private static Multipart withFiles(Multipart body, String... files) {
    for (String file : files) {
      boolean isForm = file.startsWith("{");
      String id = file.split(isForm ? "'id':'" : "<process id='", 2)[1].split("'", 2)[0];
      body.file(
          "resources", id + (isForm ? ".form" : ".bpmn"), file.replace('\'', '"').getBytes(UTF_8));
    }
    return body;
  }

  JsonNode post(String path, String body) {
    return api.send(
        Request.of("POST", path, "application/json", body.replace('\'', '"').getBytes(UTF_8)));
  }

  String start(String process) {
    return start(process, Json.object());
  }

  String start(String process, JsonNode variables) {
    var body = Json.object().put("processDefinitionId", process).set("variables", variables);
    return api.post("/process-instances", body).path("processInstanceKey").asText();
  }

  /// One field of all that a search finds, sorted.
  List<String> find(String entity, String filter, String field) {
    return post("/" + entity + "/search", "{'filter':%s}".formatted(filter))
        .path("items")
        .valueStream()
        .map(item -> item.path(field).asText())
        .sorted()
        .toList();
  }

  /// Of the instances of the processes whose ids begin so.
  List<String> states(String prefix) {
    return find(
        "process-instances", "{'processDefinitionId':{'$like':'%s*'}}".formatted(prefix), "state");
  }

  List<String> versions(String process) {
    return find(
        "process-definitions", "{'processDefinitionId':'%s'}".formatted(process), "version");
  }

  List<String> jobTypes(String processInstanceKey) {
    return find("jobs", "{'processInstanceKey':'%s'}".formatted(processInstanceKey), "type");
  }

  @Override
  public void close() {
    api.close();
    cluster.close();
  }
}
