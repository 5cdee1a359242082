package io.skep.mover.operaton;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.api.Json;
import io.skep.mover.source.Evaluator;
import io.skep.mover.source.Reading;
import io.skep.mover.source.Scope;
import io.skep.mover.source.Settings;
import io.skep.mover.source.Source;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/// Gives the answers that Operaton 1.0.3 gave about the cases of `.ci/operaton`, which records
/// them. A test may change them.
final class RecordedEngine implements AutoCloseable {
  static final String ROOTS =
      "/process-instance?rootProcessInstances=true&sortBy=instanceId&sortOrder=asc";

  private static final String BASE = "/engine-rest";
  private static final Pattern PAGE = Pattern.compile("[?&]firstResult=(\\d+)&maxResults=(\\d+)$");
  private static final ObjectNode RECORDED = load();

  /// The requests but GET, with their bodies.
  final List<String> changes = new CopyOnWriteArrayList<>();

  /// The engine's `queryMaxResultsLimit`.
  volatile int pageLimit = Integer.MAX_VALUE;

  /// Receives the path of each request before the request is answered.
  volatile Consumer<String> onRequest = _ -> {};

  private volatile ObjectNode answers = RECORDED.deepCopy();
  private final HttpServer server;

  RecordedEngine() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(BASE, this::answer);
    server.start();
  }

  private static ObjectNode load() {
    try (var in =
        new GZIPInputStream(
            RecordedEngine.class.getResourceAsStream("/operaton/answers.json.gz"))) {
      ObjectNode all = Json.object();
      for (var each : Json.MAPPER.readTree(in).properties())
        all.set(
            PAGE.matcher(each.getKey().substring(BASE.length())).replaceAll(""), each.getValue());
      return all;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /// A source for which nothing can be evaluated.
  Source open(Map<String, List<String>> options) {
    return open(options, Scope.ALL);
  }

  Source open(Map<String, List<String>> options, Scope scope) {
    Evaluator none =
        (feel, _, _) -> {
          throw new AssertionError(feel);
        };
    return new OperatonKind()
        .open(new Settings(List.of(address()), options, scope, Map.of(), none, _ -> {}));
  }

  /// Reads the instance of a case.
  Reading read(Source source, String name) {
    return source
        .instances()
        .filter(each -> each.id().equals(idOf(name)))
        .findFirst()
        .orElseThrow()
        .read();
  }

  /// Takes back what a test has changed.
  void reset() {
    answers = RECORDED.deepCopy();
    onRequest = _ -> {};
  }

  /// The answer to a path without its paging, to be read or changed.
  JsonNode told(String path) {
    return answers.get(path).get("json");
  }

  void tell(String path, JsonNode answer) {
    answers.putObject(path).put("status", 200).set("json", answer);
  }

  void tell(String path, String text) {
    answers
        .putObject(path)
        .put("status", 200)
        .put("base64", Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
  }

  String text(String path) {
    return new String(
        Base64.getDecoder().decode(answers.get(path).get("base64").asText()),
        StandardCharsets.UTF_8);
  }

  void forget(String path) {
    answers.remove(path);
  }

  /// Has it answer as one whose level of history is `none`.
  void forgetHistory() {
    for (String path : answers.propertyStream().map(each -> each.getKey()).toList())
      if (path.startsWith("/history/process-instance")) forget(path);
      else if (path.startsWith("/history/")) tell(path, answers.arrayNode());
  }

  /// The id of the root instance of a case.
  String idOf(String name) {
    return told(ROOTS)
        .valueStream()
        .filter(each -> each.path("businessKey").asText().equals(name))
        .findFirst()
        .orElseThrow()
        .get("id")
        .asText();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().toString().substring(BASE.length());
      onRequest.accept(path);
      if (!exchange.getRequestMethod().equals("GET")) {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        changes.add((exchange.getRequestMethod() + " " + path + " " + body).strip());
        exchange.sendResponseHeaders(path.contains("gone") ? 404 : 204, -1);
        return;
      }
      Matcher paging = PAGE.matcher(path);
      JsonNode answer = answers.get(paging.replaceAll(""));
      if (answer == null) refuse(exchange, 404, "Not recorded");
      else if (answer.has("base64")) send(exchange, 200, answer.get("base64").binaryValue());
      else if (!paging.reset().find())
        send(exchange, answer.get("status").asInt(), answer.get("json"));
      else
        page(
            exchange,
            answer.get("json"),
            Integer.parseInt(paging.group(1)),
            Integer.parseInt(paging.group(2)));
    }
  }

  private void page(HttpExchange exchange, JsonNode all, int first, int size) throws IOException {
    if (size > pageLimit) {
      refuse(exchange, 400, "Max results limit of %d exceeded!".formatted(pageLimit));
      return;
    }
    ArrayNode page = answers.arrayNode();
    all.valueStream().skip(first).limit(size).forEach(page::add);
    send(exchange, 200, page);
  }

  private static void refuse(HttpExchange exchange, int status, String message) throws IOException {
    send(exchange, status, Json.object().put("message", message));
  }

  private static void send(HttpExchange exchange, int status, JsonNode json) throws IOException {
    send(exchange, status, Json.MAPPER.writeValueAsBytes(json));
  }

  private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
