package io.skep.adapter.connector.slack;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.LoadedDocument;
import io.skep.adapter.connector.job.ServiceCall;
import io.skep.adapter.connector.job.Verdict;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.ConnectorCore;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.time.InstantSource;
import java.util.Set;
import java.util.StringJoiner;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;

/// Calls Slack's Web API for one job. A failed call throws a [ConnectorException] whose code is
/// Slack's `error`, such as `channel_not_found`, or else the HTTP status. For one thread.
final class SlackApi {
  private static final ContentType FORM = ContentType.create("application/x-www-form-urlencoded");

  private static final Set<String> RATE_LIMITS = Set.of("ratelimited", "rate_limited");
  private static final Set<String> TEMPORARY =
      Set.of("service_unavailable", "request_timeout", "team_added_to_org", "org_login_required");

  /// Slack documents that a part of the operation may have succeeded.
  private static final Set<String> IN_DOUBT = Set.of("fatal_error", "internal_error");

  private final ConnectorCore core;
  private final InstantSource time;
  private final Work work;
  private final String token;

  /// From then on the job waits where it is, so that a scan continues at its page.
  private boolean hasRead;

  SlackApi(ConnectorCore core, InstantSource time, Work work) {
    this.core = core;
    this.time = time;
    this.work = work;
    token = work.input().required("token").strip();
    work.redaction().add(token);
  }

  /// Calls a method that a retry may repeat, because users see no effect of it.
  ObjectNode read(String method, ObjectNode arguments) {
    ObjectNode result = result(method, call(method).post(form(arguments)));
    hasRead = true;
    return result;
  }

  /// Calls a method that a retry must not repeat.
  ObjectNode change(String method, ObjectNode arguments) {
    ServiceCall.Response response = call(method).changes().post(form(arguments));
    // The rules of 0.4 retry an unknown outcome, but not status 200 without a refusal.
    if (!work.isStrict() && response.status() == 200 && !response.body().has("ok"))
      work.progress().succeeded(200, false);
    return result(method, response);
  }

  /// The failure for a name that Slack's complete list does not resolve, which is permanent.
  ConnectorException notFound(String code, String message) {
    work.progress().answered(Verdict.PERMANENT, code);
    return new ConnectorException(code, message);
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

  private ServiceCall call(String method) {
    URI uri = URI.create(core.settings().urls().slack() + "/" + method);
    ServiceCall call =
        new ServiceCall(core.http(), time, work, uri)
            .header("Authorization", "Bearer " + token)
            .judgedBy(SlackApi::verdictOf);
    return hasRead ? call.keepingJob() : call;
  }

  /// As a form, because the methods that read do not accept JSON.
  private static ByteArrayEntity form(ObjectNode arguments) {
    var form = new StringJoiner("&");
    for (var argument : arguments.properties())
      form.add(
          argument.getKey() + "=" + URLEncoder.encode(Input.plain(argument.getValue()), UTF_8));
    return new ByteArrayEntity(form.toString().getBytes(UTF_8), FORM);
  }

  private static boolean isOk(ServiceCall.Response response) {
    return response.status() == 200 && response.body().path("ok").asBoolean();
  }

  /// Slack reports most errors with status 200.
  private static Verdict verdictOf(ServiceCall.Response response, Verdict byStatus) {
    if (isOk(response)) return Verdict.SUCCESS;
    String code = response.body().path("error").asText("");
    if (IN_DOUBT.contains(code)) return Verdict.UNKNOWN;
    if (RATE_LIMITS.contains(code)) return Verdict.BUSY;
    if (TEMPORARY.contains(code)) return Verdict.DEFERRED;
    if (byStatus != Verdict.SUCCESS) return byStatus;
    return code.isEmpty() ? Verdict.UNKNOWN : Verdict.PERMANENT;
  }

  private static ObjectNode result(String method, ServiceCall.Response response) {
    JsonNode body = response.body();
    if (isOk(response) && body instanceof ObjectNode fields) return fields;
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
