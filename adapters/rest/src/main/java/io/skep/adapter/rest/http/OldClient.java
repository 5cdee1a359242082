package io.skep.adapter.rest.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.http.Client;
import io.skep.http.Response;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Zeebe's Java client 8.6 or 8.7, which refuses an answer with a field that it does not know. It
/// is answered without those that came later.
record OldClient(Client client, boolean isOldest) implements ForwardingClient {
  private static final Pattern AGENT = Pattern.compile("zeebe-client-java/8\\.([67])\\b.*");

  /// Numbers stay as they are written, and values of users may be as long and as deep as they like.
  private static final ObjectMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(Integer.MAX_VALUE)
                          .maxStringLength(Integer.MAX_VALUE)
                          .build())
                  .streamWriteConstraints(
                      StreamWriteConstraints.builder().maxNestingDepth(Integer.MAX_VALUE).build())
                  .build())
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  private static final List<String> LATER =
      List.of(
          "clusterId",
          "lastCompletedChangeId",
          "tags",
          "businessId",
          "kind",
          "listenerEventType",
          "userTask",
          "rootProcessInstanceKey",
          "decisionEvaluationKey",
          "decisionEvaluationInstanceKey");

  /// What users have put in, whose names are their own.
  private static final Set<String> OF_USERS =
      Set.of("variables", "customHeaders", "customProperties");

  /// The client as it is to be answered.
  ///
  /// @param agent its header `User-Agent`, `null` if there is none
  static Client of(Client client, @Nullable String agent) {
    if (agent == null || !agent.startsWith("zeebe-")) return client;
    Matcher old = AGENT.matcher(agent);
    return old.matches() ? new OldClient(client, old.group(1).equals("6")) : client;
  }

  @Override
  public void answer(Response response) {
    // A document may be JSON as well, and is to come back as it was.
    boolean isFile = response.headers().containsKey("content-disposition");
    boolean isReduced =
        !isFile && ("application/json".equals(response.contentType()) || isProblem(response));
    client.answer(isReduced ? reduced(response) : response);
  }

  @Override
  public void answer(Response first, long length, Supplier<byte[]> rest) {
    client.answer(first, length, rest);
  }

  /// Such a response is the stored one of an idempotency key. Other problems arrive as failures.
  private static boolean isProblem(Response response) {
    return "application/problem+json".equals(response.contentType());
  }

  private Response reduced(Response response) {
    try {
      JsonNode body = JSON.readTree(response.body());
      reduce(body);
      if (isProblem(response) && body instanceof ObjectNode problem) problem.remove("code");
      return new Response(
          response.status(),
          response.contentType(),
          JSON.writeValueAsBytes(body),
          response.headers());
    } catch (IOException e) {
      throw new IllegalStateException("Expected an answer to be JSON", e);
    }
  }

  private void reduce(JsonNode node) {
    if (node instanceof ObjectNode object) {
      object.remove(LATER);
      if (object.has("outputValue")) object.remove(List.of("ruleId", "ruleIndex"));
      if (isOldest) {
        object.remove("resource");
        if (object.has("jobKey")) object.set("key", object.remove("jobKey"));
      }
      for (var field : object.properties())
        if (!OF_USERS.contains(field.getKey())) reduce(field.getValue());
    } else {
      node.forEach(this::reduce);
    }
  }
}
