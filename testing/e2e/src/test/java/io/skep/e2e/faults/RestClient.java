package io.skep.e2e.faults;

import static io.skep.e2e.faults.Workload.parse;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/// Sends requests to one gateway over REST, without retries.
final class RestClient {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final String root;

  RestClient(String host, int port) {
    root = "http://%s:%d/v2/".formatted(host, port);
  }

  Reply send(Request request) {
    return switch (request) {
      case Request.Write write ->
          command(
              "PUT",
              "element-instances/%d/variables".formatted(write.instanceKey()),
              Map.of("variables", Workload.variablesOf(write)));
      case Request.Read read -> read(read);
      case Request.Create create -> create(create);
      case Request.Lookup(long key) -> send(to("process-instances/" + key), _ -> Reply.DONE);
      case Request.Publish publish -> publish(publish);
      case Request.Poll poll -> poll(poll);
      case Request.Complete complete ->
          command(
              "POST",
              "jobs/%d/completion".formatted(complete.jobKey()),
              Map.of("variables", Workload.variablesOf(complete)));
      case Request.Push _ ->
          throw new IllegalArgumentException("Expected a call of REST, but got " + request);
    };
  }

  private Reply read(Request.Read read) {
    var filter = Map.of("processInstanceKey", Long.toString(read.instanceKey()));
    return send(
        to("POST", "variables/search", Map.of("filter", filter)),
        page -> {
          var values = new TreeMap<String, String>();
          for (JsonNode item : page.get("items"))
            values.put(item.get("name").asText(), textOf(item));
          return new Reply.Variables(values);
        });
  }

  /// The value of a variable that a search has found, which must be a string.
  static String textOf(JsonNode variable) {
    return parse(variable.get("value").asText()).asText();
  }

  private Reply create(Request.Create create) {
    var body =
        Map.of("processDefinitionId", Workload.ORDER, "variables", Workload.variablesOf(create));
    var request = to("POST", "process-instances", body);
    if (create.isIdempotent()) request.header("idempotency-key", create.order());
    return send(request, created -> new Reply.Created(created.get("processInstanceKey").asLong()));
  }

  private Reply publish(Request.Publish publish) {
    return command(
        "POST",
        "messages/publication",
        Map.of(
            "name", Workload.MESSAGE,
            "correlationKey", publish.order(),
            "timeToLive", Workload.TIME_TO_LIVE.toMillis(),
            "variables", Workload.variablesOf(publish)));
  }

  private Reply poll(Request.Poll poll) {
    var body =
        Map.of(
            "type", poll.jobType(),
            "timeout", JobModel.TIMEOUT.toMillis(),
            "maxJobsToActivate", Workload.JOBS_PER_POLL,
            "requestTimeout", Workload.POLL_TIMEOUT.toMillis());
    return send(
        to("POST", "jobs/activation", body),
        found -> new Reply.Jobs(found.get("jobs").valueStream().map(RestClient::jobOf).toList()));
  }

  private static Reply.Job jobOf(JsonNode job) {
    return new Reply.Job(
        job.get("variables").get(Workload.ORDER).asText(),
        job.get("jobKey").asLong(),
        job.get("deadline").asLong());
  }

  /// Returns one page of a search that is not part of the history.
  ///
  /// @throws IOException if the gateway has not answered with a page
  JsonNode search(String entity, Map<String, ?> query) throws IOException {
    var response = exchange(to("POST", entity + "/search", query).timeout(Duration.ofMinutes(1)));
    if (response.statusCode() != 200) throw new IOException(response.body());
    return parse(response.body());
  }

  private Reply command(String method, String path, Map<String, ?> body) {
    return send(to(method, path, body), _ -> Reply.DONE);
  }

  private HttpRequest.Builder to(String path) {
    return HttpRequest.newBuilder(URI.create(root + path)).timeout(Workload.REQUEST_TIMEOUT);
  }

  private HttpRequest.Builder to(String method, String path, Map<String, ?> body) {
    return to(path)
        .header("content-type", "application/json")
        .method(method, BodyPublishers.ofString(Workload.json(body)));
  }

  private static Reply send(HttpRequest.Builder request, Function<JsonNode, Reply> success) {
    try {
      HttpResponse<String> response = exchange(request);
      return switch (response.statusCode()) {
        case 200, 204 -> success.apply(parse(response.body()));
        case 404 -> new Reply.NotFound();
        // 408: the gateway was paused between the head and the body of the request.
        case 408, 503 -> new Reply.Refused(response.body());
        case 504 -> new Reply.Unknown(response.body());
        default -> new Reply.Unexpected(response.statusCode() + " " + response.body());
      };
    } catch (IOException e) {
      return new Reply.Unknown(e.toString());
    }
  }

  private static HttpResponse<String> exchange(HttpRequest.Builder request) throws IOException {
    try {
      return HTTP.send(request.build(), BodyHandlers.ofString());
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
