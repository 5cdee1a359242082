package io.skep.camunda7.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.camunda7.api.EngineApi;
import io.skep.spring.client.SkepClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.AnnotationUtils;

/// What Camunda 7 knew of a deployment and Skep does not: its name, and its files before the
/// conversion. The starter deploys it as a JSON file after the models, in the same deployment, so
/// every replica finds the original of every version.
///
/// @param files by name
public record DeploymentRecord(
    @Nullable String name, @Nullable String source, Map<String, byte[]> files) {
  static final String PREFIX = "camunda7-deployment-";

  /// Returns the record of the application's own models, named as the embedded engine names it.
  public static DeploymentRecord atStartup(
      ApplicationContext context,
      EngineApi api,
      boolean isProcessApplication,
      Map<String, byte[]> files) {
    if (!isProcessApplication) return new DeploymentRecord("SpringAutoDeployment", null, files);
    String name = ModelFiles.archiveName(context);
    var annotation =
        api.type("spring.boot.starter.annotation.EnableProcessApplication")
            .asSubclass(Annotation.class);
    for (String bean : context.getBeanNamesForAnnotation(annotation))
      if (name.isEmpty())
        name =
            String.valueOf(
                AnnotationUtils.getValue(context.findAnnotationOnBean(bean, annotation)));
    if (name.isEmpty()) name = context.getEnvironment().getProperty("spring.application.name", "");
    return new DeploymentRecord(name.isEmpty() ? null : name, "process application", files);
  }

  /// Returns the converted files of the startup, followed by this record.
  public Map<String, byte[]> addTo(Map<String, byte[]> converted) {
    return addTo(converted, PREFIX + "startup-", true);
  }

  /// Returns the converted files followed by this record.
  ///
  /// @param prefix of the record's file name
  /// @param reusesVersions false to get new versions even of unchanged files
  Map<String, byte[]> addTo(Map<String, byte[]> converted, String prefix, boolean reusesVersions) {
    var sorted = new TreeMap<>(files);
    ObjectNode json = SkepClient.json().createObjectNode().put("name", name).put("source", source);
    if (!reusesVersions) json.put("id", UUID.randomUUID().toString());
    ObjectNode contents = json.putObject("files");
    sorted.forEach((file, content) -> contents.put(file, compress(content)));
    var all = new LinkedHashMap<>(converted);
    // Records of other files need other names, or each would count as a change of the other.
    all.put(prefix + hash(name + sorted.keySet()) + ".json", json.toString().getBytes(UTF_8));
    return all;
  }

  static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(24);
  }

  private static String compress(byte[] content) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      out.write(content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  /// Reads a record's file.
  ///
  /// @throws IllegalStateException if the starter has not written it
  static DeploymentRecord read(String fileName, byte[] content) {
    try {
      JsonNode json = SkepClient.json().readTree(content);
      var files = new TreeMap<String, byte[]>();
      for (var each : json.required("files").properties()) {
        byte[] compressed = Base64.getDecoder().decode(each.getValue().asText());
        try (var in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
          files.put(each.getKey(), in.readAllBytes());
        }
      }
      return new DeploymentRecord(
          json.path("name").textValue(), json.path("source").textValue(), files);
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalStateException(
          "Expected the record of a deployment in the resource '%s', but it cannot be read. Delete that resource"
              .formatted(fileName),
          e);
    }
  }
}
