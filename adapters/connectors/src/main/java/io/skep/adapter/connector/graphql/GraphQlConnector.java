package io.skep.adapter.connector.graphql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Documents;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.Outbound;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.rest.RestConnector;
import io.skep.adapter.connector.setting.ConnectorSettings;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/// Sends a query or a mutation as "GraphQL over HTTP" describes. Authentication and the result are
/// those of the REST connector, which sends the request.
public final class GraphQlConnector implements Outbound {
  private static final List<String> TIMEOUTS =
      List.of("connectionTimeoutInSeconds", "readTimeoutInSeconds");

  /// Matches within a string or a comment too, which only makes a query count as a change.
  private static final Pattern MUTATION = Pattern.compile("\\bmutation\\b");

  private final Documents documents;
  private final RestConnector rest;

  /// Creates a connector that shares the OAuth tokens of a REST connector.
  public GraphQlConnector(Documents documents, RestConnector rest) {
    this.documents = documents;
    this.rest = rest;
  }

  @Override
  public String type() {
    return ConnectorSettings.GRAPHQL;
  }

  @Override
  public List<String> inputs() {
    return List.of(
        "graphql",
        "authentication",
        "authenticationConfiguration",
        "documentReturnFormat",
        "clientTls");
  }

  @Override
  public JsonNode run(Work work) {
    Input graphql = work.input().context("graphql");
    String method = graphql.choice("method", "POST", "GET", "POST");
    ObjectNode operation = Trees.object().put("query", graphql.required("query"));
    if (graphql.has("operationName")) operation.put("operationName", graphql.text("operationName"));
    if (graphql.has("variables")) operation.set("variables", graphql.context("variables").fields());

    ObjectNode request = Trees.object();
    for (String name : inputs()) request.set(name, work.input().fields().get(name));
    request.put("method", method).put("url", graphql.required("url"));
    request.put("storeResponse", graphql.flag("storeResponse"));
    request.set("headers", graphql.context("headers").fields());
    request.set(method.equals("GET") ? "queryParameters" : "body", operation);
    for (String name : TIMEOUTS)
      if (graphql.has(name)) request.put(name, graphql.duration(name, Duration.ZERO).toString());
    boolean isQuery = !MUTATION.matcher(graphql.text("query")).find();
    ObjectNode result = rest.run(work.with(new Input("", request)), isQuery, work.isStrict());
    if (work.isStrict()) GraphQlResponse.check(result, documents, work.tenantId());
    return result;
  }
}
