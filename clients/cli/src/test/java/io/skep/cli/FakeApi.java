package io.skep.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.api.Json;
import io.skep.cli.output.Keyboard;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/// A fake REST API that gives prepared responses and records the requests.
public final class FakeApi implements AutoCloseable, Keyboard {
  public record Request(String line, String authorization, String body) {
    public JsonNode json() throws IOException {
      return body.isEmpty() ? MissingNode.getInstance() : Json.MAPPER.readTree(body);
    }
  }

  record Answer(int status, String type, String body) {}

  public record Result(int code, String out, String err) {}

  public final List<Request> requests = new CopyOnWriteArrayList<>();
  public final Map<String, String> variables = new HashMap<>();
  private final Map<String, Answer> answers = new ConcurrentHashMap<>();
  private final Map<String, Queue<Answer>> earlierAnswers = new ConcurrentHashMap<>();
  private final HttpServer server;

  /// What is typed to a question; `null` without a terminal.
  public String reply;

  public final List<String> questions = new CopyOnWriteArrayList<>();

  public FakeApi() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    variables.put("SKEP_ADDRESS", "http://127.0.0.1:" + server.getAddress().getPort());
    variables.put("SKEP_MONITORING_ADDRESS", "127.0.0.1:" + server.getAddress().getPort());
  }

  /// Prepares the response to a request.
  ///
  /// @param line method and path, such as `GET /v2/topology`
  public void answers(String line, String json) {
    answers.put(line, new Answer(200, "application/json", json));
  }

  /// Prepares a response that is given once, before the one that stays.
  public void answersOnce(String line, int status, String json) {
    earlierAnswers
        .computeIfAbsent(line, _ -> new ConcurrentLinkedQueue<>())
        .add(new Answer(status, "application/json", json));
  }

  /// The requests with this method and path.
  public List<Request> sent(String line) {
    return requests.stream().filter(each -> each.line().equals(line)).toList();
  }

  @Override
  public boolean isAttended() {
    return reply != null;
  }

  @Override
  public String ask(String question) {
    questions.add(question);
    return reply;
  }

  public void refuses(String line, int status, String detail) {
    String body = "{\"title\":\"T\",\"status\":%d,\"detail\":\"%s\"}".formatted(status, detail);
    answers.put(line, new Answer(status, "application/problem+json", body));
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String line = exchange.getRequestMethod() + " " + exchange.getRequestURI();
      requests.add(
          new Request(
              line,
              exchange.getRequestHeaders().getFirst("Authorization"),
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
      Answer answer = answers.getOrDefault(line, new Answer(204, "", ""));
      Queue<Answer> earlier = earlierAnswers.get(line);
      if (earlier != null && !earlier.isEmpty()) answer = earlier.remove();
      if (answer.status() == 204) {
        exchange.sendResponseHeaders(204, -1);
        return;
      }
      byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", answer.type());
      exchange.sendResponseHeaders(answer.status(), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  /// Types a command.
  public Result type(String... words) {
    var out = new StringWriter();
    var err = new StringWriter();
    int code =
        Terminal.run(new PrintWriter(out), new PrintWriter(err), this, variables, List.of(words));
    return new Result(code, out.toString(), err.toString());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
