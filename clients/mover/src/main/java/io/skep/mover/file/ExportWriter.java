package io.skep.mover.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.ReleaseState;
import io.skep.mover.source.Resource;
import io.skep.mover.source.StagingPolicy;
import java.io.IOException;
import java.io.Writer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;

/// Writes the file, a line of JSON for each entry. Without [#end] it counts as cut.
public final class ExportWriter {
  private final Writer out;
  private long instances;
  private long deployments;
  private long documents;

  public ExportWriter(Writer out) throws IOException {
    this.out = out;
    write(
        Json.object()
            .put("format", Kinds.FORMAT)
            .put("version", Kinds.VERSION)
            .put("exportedAt", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString()));
  }

  public void instance(ObjectNode instance) throws IOException {
    write(instance);
    instances++;
  }

  public void document(String id, byte[] content) throws IOException {
    ObjectNode line = Json.object();
    line.putObject(Kinds.DOCUMENT)
        .put("documentId", id)
        .put("base64", Base64.getEncoder().encodeToString(content));
    write(line);
    documents++;
  }

  public void deployment(Deployment deployment) throws IOException {
    ObjectNode line = Json.object();
    ReleaseState release = deployment.release();
    boolean isPlain = release == null || release.equals(ReleaseState.PLAIN);
    ObjectNode entry =
        line.putObject(isPlain ? Kinds.DEPLOYMENT : Kinds.RELEASE)
            .put("tenantId", deployment.tenantId());
    if (release == null) entry.put("isWithheld", true);
    else if (!isPlain) ReleaseStates.write(release, entry);
    var files = entry.putArray("files");
    for (Resource file : deployment.resources()) {
      ObjectNode one = files.addObject().put("name", file.name());
      file.versions().forEach(one.putObject("versions")::put);
      if (file.rules() != null) one.put("rules", file.rules());
      String text = new String(file.content(), UTF_8);
      if (Arrays.equals(text.getBytes(UTF_8), file.content())) one.put("text", text);
      else one.put("base64", Base64.getEncoder().encodeToString(file.content()));
    }
    write(line);
    deployments++;
  }

  public void stagingPolicy(StagingPolicy policy) throws IOException {
    ObjectNode line = Json.object();
    line.putObject(Kinds.STAGING_POLICY)
        .put("tenantId", policy.tenantId())
        .put("processId", policy.processId());
    write(line);
  }

  public void end() throws IOException {
    ObjectNode line = Json.object();
    line.putObject(Kinds.END)
        .put("instances", instances)
        .put("deployments", deployments)
        .put("documents", documents);
    write(line);
    out.flush();
  }

  private void write(JsonNode line) throws IOException {
    out.write(Json.MAPPER.writeValueAsString(line));
    out.write('\n');
  }
}
