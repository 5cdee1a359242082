package io.skep.adapter.connector.slack;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.ConnectorCore;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.LoadedDocument;
import io.skep.adapter.connector.job.ServiceCall;
import io.skep.adapter.connector.job.Work;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.time.InstantSource;
import java.util.StringJoiner;
import java.util.function.IntConsumer;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;

/// Calls Slack's Web API for one job. A failed call throws a [ConnectorException] whose code is
/// Slack's `error`, such as `channel_not_found`, or else the HTTP status. For one thread.
final class SlackApi {
  private static final ContentType FORM = ContentType.create("application/x-www-form-urlencoded");

  private final ConnectorCore core;
  private final InstantSource time;
  private final Work work;
  private final String token;

  SlackApi(ConnectorCore core, InstantSource time, Work work) {
    this.core = core;
    this.time = time;
    this.work = work;
    token = work.input().required("token").strip();
    work.redaction().add(token);
  }

  /// Calls a method that a retry may repeat, because users see no effect of it.
  ObjectNode read(String method, ObjectNode arguments) {
    return result(method, post(method, arguments, _ -> {}));
  }

  /// Calls a method that a retry must not repeat. Slack reports its errors with status 200, so that
  /// status counts as a change unless the body says otherwise.
  ObjectNode change(String method, ObjectNode arguments) {
    int[] status = {0};
    boolean isRefused = false;
    try {
      ServiceCall.Response response = post(method, arguments, code -> status[0] = code);
      isRefused = !response.body().path("ok").asBoolean(true);
      return result(method, response);
    } finally {
      if (status[0] == 200 && !isRefused) work.progress().succeeded(200, false);
    }
  }

  /// Uploads a file, which stays invisible until `files.completeUploadExternal` shares it.
  ///
  /// @return its entry for the argument `files` of that method
  ObjectNode upload(LoadedDocument document) {
    ObjectNode place =
        read(
            "files.getUploadURLExternal",
            Trees.object()
                .put("filename", document.fileName())
                .put("length", document.content().length));
    URI uri;
    try {
      uri = new URI(place.path("upload_url").asText());
    } catch (URISyntaxException _) {
      throw new ConnectorException(
          GuardedHttp.UNREADABLE, "Expected an upload URL from Slack, but got something else");
    }
    // Without the token: the URL itself authorizes the upload, and may be on another host.
    ServiceCall.Response response =
        new ServiceCall(core.http(), time, work, uri)
            .post(new ByteArrayEntity(document.content(), ContentType.APPLICATION_OCTET_STREAM));
    if (response.status() != 200) {
      throw response.failure(
          String.valueOf(response.status()),
          "Expected Slack to accept the upload of a document, but it responded with status "
              + response.status());
    }
    return Trees.object()
        .put("id", place.path("file_id").asText())
        .put("title", document.fileName());
  }

  /// As a form, because the methods that read do not accept JSON.
  private ServiceCall.Response post(String method, ObjectNode arguments, IntConsumer onStatus) {
    var form = new StringJoiner("&");
    for (var argument : arguments.properties())
      form.add(
          argument.getKey() + "=" + URLEncoder.encode(Input.plain(argument.getValue()), UTF_8));
    URI uri = URI.create(core.settings().urls().slack() + "/" + method);
    return new ServiceCall(core.http(), time, work, uri)
        .header("Authorization", "Bearer " + token)
        .onStatus(onStatus)
        .post(new ByteArrayEntity(form.toString().getBytes(UTF_8), FORM));
  }

  private static ObjectNode result(String method, ServiceCall.Response response) {
    JsonNode body = response.body();
    if (response.status() == 200
        && body instanceof ObjectNode fields
        && body.path("ok").asBoolean()) return fields;
    String expected = "Expected Slack to accept " + method;
    if (body.path("error").isTextual()) {
      String error = body.path("error").asText();
      var details = new StringJoiner("; ", " (", ")").setEmptyValue("");
      if (body.has("needed")) details.add("the token needs " + body.path("needed").asText());
      body.at("/response_metadata/messages").forEach(message -> details.add(message.asText()));
      throw response.failure(
          error.matches("\\w{1,100}") ? error : String.valueOf(response.status()),
          "%s, but it responded with '%s'%s".formatted(expected, error, details));
    }
    throw response.status() == 200
        ? response.failure(GuardedHttp.UNREADABLE, expected + ", but its response has no 'ok'")
        : response.failure(
            String.valueOf(response.status()),
            expected + ", but it responded with status " + response.status());
  }
}
