package io.skep.cli.connection;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Connection;
import io.skep.api.Multipart;
import io.skep.api.Request;
import io.skep.api.Search;
import io.skep.api.Trust;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Options for the server's address and credentials. The environment variables are those that
/// Camunda's clients read.
public sealed class Server implements Search.Client permits ChangingServer {
  private static final String DEFAULT = "http://127.0.0.1:8080";
  private static final String OPTIONS = "--address or SKEP_ADDRESS";

  @Option(
      names = "--address",
      paramLabel = "URL",
      description = "Address of the REST API. Default: SKEP_ADDRESS, or " + DEFAULT)
  private @Nullable String address;

  @Mixin private TrustOption ca;

  private Map<String, String> variables = Map.of();
  private @Nullable Api api;

  public void use(Map<String, String> variables) {
    this.variables = variables;
  }

  public synchronized void close() {
    if (api != null) api.close();
  }

  private synchronized Api api() {
    if (api == null)
      api = new Api(base(), "/v2", OPTIONS, trust(), CredentialVariables.of(variables, base()));
    return api;
  }

  public Map<String, String> variables() {
    return variables;
  }

  public Trust trust() {
    return ca.trust();
  }

  public SavedLogin savedLogin() {
    return new SavedLogin(base(), new TokenFile(variables));
  }

  /// Gets a full path with the given authorization, ignoring any credentials in the environment.
  ///
  /// @param authorization the header's value, `null` for none
  public JsonNode getAs(@Nullable String authorization, String path) {
    var once = new Api(base(), "", OPTIONS, trust(), () -> authorization);
    try {
      return once.send(Request.json("GET", path, null));
    } finally {
      once.close();
    }
  }

  /// What is at a path below `/v2`; a missing node if the server has nothing to say.
  public JsonNode get(String path) {
    return api().send(Request.json("GET", path, null));
  }

  /// What is at a path and is no JSON.
  public byte[] file(String path) {
    return api().file(path);
  }

  @Override
  public JsonNode post(String path, JsonNode body) {
    return send(Request.json("POST", path, body));
  }

  public JsonNode put(String path, JsonNode body) {
    return send(Request.json("PUT", path, body));
  }

  public JsonNode patch(String path, JsonNode body) {
    return send(Request.json("PATCH", path, body));
  }

  public JsonNode delete(String path) {
    return send(Request.json("DELETE", path, null));
  }

  public JsonNode upload(String path, Multipart body) {
    return send(body.postTo(path));
  }

  private JsonNode send(Request request) {
    return api().send(prepared(request));
  }

  /// The request as it is sent.
  Request prepared(Request request) {
    return request;
  }

  public URI base() {
    String text = address;
    for (String name : new String[] {"SKEP_ADDRESS", "CAMUNDA_REST_ADDRESS", "ZEEBE_REST_ADDRESS"})
      if (text == null || text.isBlank()) text = variables.get(name);
    if (text == null || text.isBlank()) text = DEFAULT;
    return Connection.address(text.replaceAll("(/v2)?/*$", ""), DEFAULT);
  }
}
