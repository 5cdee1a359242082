package io.skep.adapter.connector.identity;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.identity.Platform.Answer;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.KnownInputs;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.IdentitySettings;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

/// The pod's workload identity in Microsoft Entra ID: OAuth's grant with client credentials, with
/// the token of the service account as the client's assertion (RFC 7523).
final class AzureWorkload implements Issuer {
  private static final String CLIENT = "AZURE_CLIENT_ID";
  private static final String TENANT = "AZURE_TENANT_ID";
  private static final String AUTHORITY = "AZURE_AUTHORITY_HOST";

  private final Platform platform;
  private final String scope;

  AzureWorkload(Platform platform, String scope) {
    this.platform = platform;
    this.scope = scope;
  }

  /// Other identities may trust the same service account, and the operator has allowed only this.
  @Override
  public void check(Input authentication) {
    KnownInputs.check(authentication, "type", "clientId");
    String client = authentication.text("clientId").strip();
    if (client.isEmpty() || client.equalsIgnoreCase(platform.required(CLIENT))) return;
    throw new InputException(
        IdentitySettings.REFUSED,
        "Expected '%sclientId' to be empty or the pod's own %s, but it names another identity"
            .formatted(authentication.path(), CLIENT));
  }

  @Override
  public Issued issue(Work work) {
    Map<String, String> form =
        Map.of(
            "grant_type",
            "client_credentials",
            "client_assertion_type",
            "urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
            "client_assertion",
            platform.token("AZURE_FEDERATED_TOKEN_FILE", work),
            "client_id",
            platform.required(CLIENT),
            "scope",
            scope);
    Answer answer = platform.post(tokenEndpoint(), form, work);
    JsonNode json = answer.json();
    String token = json.path("access_token").asText("");
    if (answer.status() != 200 || token.isBlank())
      throw answer.refusal(json.path("error_description").asText(json.path("error").asText("")));
    return new Issued(
        new Credential("", "", token), Duration.ofSeconds(json.path("expires_in").asLong()));
  }

  URI tokenEndpoint() {
    String authority = platform.variable(AUTHORITY, "https://login.microsoftonline.com");
    return Platform.address(
        "%s/%s/oauth2/v2.0/token"
            .formatted(authority.replaceFirst("/+$", ""), platform.required(TENANT)),
        AUTHORITY + " or " + TENANT);
  }
}
