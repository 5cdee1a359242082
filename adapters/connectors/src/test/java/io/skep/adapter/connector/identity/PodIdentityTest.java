package io.skep.adapter.connector.identity;

import static io.skep.adapter.connector.http.MockServer.response;
import static io.skep.adapter.connector.job.WorkerRig.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.MockServer;
import io.skep.adapter.connector.http.MockServer.Request;
import io.skep.adapter.connector.http.MockServer.Response;
import io.skep.adapter.connector.job.WorkerRig;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.adapter.connector.setting.IdentitySettings;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Jobs of the AI agent with the pod's identity. All credentials contain `hush`. Brokers with a
/// proxy are in `testing/connectors/pod-identity.test.js`.
class PodIdentityTest {
  private static final String BEDROCK =
      """
      {'type':'bedrock','bedrock':{'region':'eu-west-1','endpoint':'URL','model':{'model':'m'},
       'authentication':{'type':'defaultCredentialsChain'}}}""";
  private static final String AZURE_OPENAI =
      """
      {'type':'azureOpenAi','azureOpenAi':{'endpoint':'URL','model':{'deploymentName':'m'},
       'authentication':{'type':'managedIdentity'}}}""";
  private static final String FOUNDRY =
      """
      {'type':'anthropic','anthropic':{'model':{'model':'m'},'backend':{'type':'foundry',
       'foundry':{'endpoint':'URL','authentication':{'type':'managedIdentity'}}}}}""";
  private static final String MANTLE =
      """
      {'type':'anthropic','anthropic':{'model':{'model':'m'},'backend':{'type':'aws-bedrock-mantle',
       'mantle':{'region':'eu-west-1','endpoint':'URL/anthropic',
        'authentication':{'type':'defaultCredentialsChain'}}}}}""";

  /// An answer in the formats of all these APIs.
  private static final String ANSWER =
      """
      {'stopReason':'end_turn','output':{'message':{'content':[{'text':'Hi'}]}},
       'stop_reason':'end_turn','content':[{'type':'text','text':'Hi'}],
       'choices':[{'finish_reason':'stop','message':{'content':'Hi'}}]}""";

  @AutoClose private final MockServer model = new MockServer();
  @AutoClose private final MockServer issuer = new MockServer();
  @AutoClose private final MockServer other = new MockServer();

  /// The issuer is not an allowed host.
  @AutoClose
  private final WorkerRig rig =
      new WorkerRig(
          false,
          List.of(),
          "127.0.0.1:" + model.port(),
          Set.of(OptionalConnector.AI_AGENT),
          model.url(""));

  private final AtomicInteger issued = new AtomicInteger();
  private Path tokenFile;

  enum Source {
    WEB_IDENTITY(BEDROCK),
    CONTAINER(BEDROCK),
    AZURE(AZURE_OPENAI);

    final String provider;

    Source(String provider) {
      this.provider = provider;
    }
  }

  @BeforeEach
  void prepare(@TempDir Path directory) throws IOException {
    tokenFile = Files.writeString(directory.resolve("token"), "hush-file-1\n");
    model.otherwise(_ -> response(200, json(ANSWER).toString()));
  }

  private void use(Source source) {
    String file = tokenFile.toString();
    rig.environment.putAll(
        switch (source) {
          case WEB_IDENTITY ->
              Map.of(
                  "AWS_WEB_IDENTITY_TOKEN_FILE",
                  file,
                  "AWS_ROLE_ARN",
                  "arn:aws:iam::1:role/skep",
                  "AWS_ENDPOINT_URL_STS",
                  issuer.url(""));
          case CONTAINER ->
              Map.of(
                  "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
                  file,
                  "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                  issuer.url("/v1/credentials"));
          case AZURE ->
              Map.of(
                  "AZURE_FEDERATED_TOKEN_FILE",
                  file,
                  "AZURE_CLIENT_ID",
                  "client",
                  "AZURE_TENANT_ID",
                  "directory",
                  "AZURE_AUTHORITY_HOST",
                  issuer.url("/"));
        });
    issuer.otherwise(_ -> credential(source));
  }

  /// The next credential, which is valid for an hour.
  private Response credential(Source source) {
    String body =
        switch (source) {
          case WEB_IDENTITY ->
              """
              <Credentials><AccessKeyId>hush-id</AccessKeyId><Expiration>END</Expiration>
              <SecretAccessKey>hush-key</SecretAccessKey><SessionToken>TOKEN</SessionToken>
              </Credentials>""";
          case CONTAINER ->
              """
              {"AccessKeyId":"hush-id","SecretAccessKey":"hush-key","Token":"TOKEN",
               "Expiration":"END"}""";
          case AZURE -> "{\"access_token\":\"TOKEN\",\"expires_in\":3600}";
        };
    Instant end = Instant.ofEpochMilli(rig.nowMs.get()).plusSeconds(3600);
    String token = "hush-token-" + issued.incrementAndGet();
    return response(200, body.replace("END", end.toString()).replace("TOKEN", token));
  }

  private ActivatedJob job(String provider, String tenantId) {
    String fields = "{'provider':%s,'data':{'userPrompt':{'prompt':'Hello'}}}".formatted(provider);
    ObjectNode input = json(fields.replace("URL", model.url("")));
    return rig.job(
        ConnectorSettings.AI_AGENT_TASK_2,
        tenantId,
        WorkerRig.mappings(input),
        input,
        json("{'resultVariable':'agent'}"));
  }

  private JobCommand run(String provider) {
    return rig.run(job(provider, WorkerRig.IDENTITY_TENANT));
  }

  /// Runs a job that completes, and returns the token of its last request.
  private String tokenOf(String provider) {
    JobCommand outcome = run(provider);
    var completion = assertInstanceOf(CompleteJob.class, outcome, outcome::toString);
    assertFalse(Trees.of(completion.variables()).toString().contains("hush"));
    Request request = model.requests().getLast();
    String session = request.header("X-Amz-Security-Token");
    return session.isEmpty() ? request.header("Authorization").replace("Bearer ", "") : session;
  }

  private String lastTokenRequest() {
    Request request = issuer.requests().getLast();
    return request.header("Authorization") + URLDecoder.decode(request.body(), UTF_8);
  }

  private void advance(int minutes) {
    rig.nowMs.addAndGet(Duration.ofMinutes(minutes).toMillis());
  }

  private static void assertFailure(int retries, String code, String text, JobCommand outcome) {
    FailJob failure = assertInstanceOf(FailJob.class, outcome);
    String message = failure.errorMessage();
    ObjectNode variables = Trees.of(failure.variables());
    assertEquals(retries, failure.retries(), message);
    assertEquals(code, variables.at("/error/code").asText(""), message);
    assertTrue(message.contains(text), message);
    assertFalse((message + variables).contains("hush"), message + variables);
  }

  @ParameterizedTest
  @EnumSource
  void shouldCacheAndRenewWithTheRotatedFile(Source source) throws IOException {
    use(source);
    assertEquals("hush-token-1", tokenOf(source.provider));
    assertTrue(lastTokenRequest().contains("hush-file-1"));
    Files.writeString(tokenFile, "hush-file-2");

    advance(54);
    assertEquals("hush-token-1", tokenOf(source.provider));
    advance(2);
    assertEquals("hush-token-2", tokenOf(source.provider));

    assertTrue(lastTokenRequest().contains("hush-file-2"));
    assertEquals(2, issuer.requests().size());
  }

  @ParameterizedTest
  @EnumSource
  void shouldKeepAValidCredentialWhileRenewalsFail(Source source) {
    use(source);
    tokenOf(source.provider);
    issuer.otherwise(_ -> response(503, ""));

    advance(56);
    assertEquals("hush-token-1", tokenOf(source.provider));
    assertEquals("hush-token-1", tokenOf(source.provider));
    assertEquals(2, issuer.requests().size());

    advance(4);
    assertFailure(3, "TOKEN_REQUEST_FAILED", "without using a retry", run(source.provider));
    assertEquals(3, model.requests().size());
  }

  @ParameterizedTest
  @EnumSource
  void shouldWaitOutABusyIssuer(Source source) {
    use(source);
    issuer.answer(response(429, "", "Retry-After: 2"), response(503, ""));

    assertEquals("hush-token-1", tokenOf(source.provider));
    assertTrue(rig.nowMs.get() >= 3_000);
  }

  @Test
  void shouldWaitOutThrottlingOfSts() {
    use(Source.WEB_IDENTITY);
    issuer.answer(response(400, "<Error><Code>Throttling</Code></Error>"));

    assertEquals("hush-token-1", tokenOf(BEDROCK));
  }

  @ParameterizedTest
  @EnumSource
  void shouldUseARetryIfThereIsNoCredential(Source source) throws IOException {
    String code = "TOKEN_REQUEST_FAILED";
    assertFailure(2, code, "_TOKEN_FILE", run(source.provider));
    use(source);
    String refusal =
        switch (source) {
          case WEB_IDENTITY -> "<Code>AccessDenied</Code><Message>Bad hush-file-1</Message>";
          case CONTAINER -> "Bad hush-file-1\n";
          case AZURE -> "{\"error\":\"invalid_client\",\"error_description\":\"Bad hush-file-1\"}";
        };
    issuer.answer(
        response(403, refusal),
        response(200, "{\"Token\":\"hush-part\"}"),
        response(307, "", "Location: " + other.url("")));

    assertFailure(2, code, "Bad ***", run(source.provider));
    assertFailure(2, code, "status 200 and no token", run(source.provider));
    assertFailure(2, code, "status 307", run(source.provider));
    Files.writeString(tokenFile, "");
    assertFailure(2, code, "is empty", run(source.provider));
    Files.delete(tokenFile);
    assertFailure(2, code, "cannot be read", run(source.provider));
    assertEquals(List.of(), model.requests());
    assertEquals(List.of(), other.requests());
  }

  @ParameterizedTest
  @EnumSource
  void shouldReplaceARefusedCredentialOnceAndHideBoth(Source source) {
    use(source);
    tokenOf(source.provider);
    model.answer(response(401, ""));
    assertEquals("hush-token-2", tokenOf(source.provider));

    model.otherwise(
        request ->
            response(403, Trees.object().put("message", "No " + request.headers()).toString()));

    assertFailure(0, "FAILED_MODEL_CALL", "***", run(source.provider));
    assertEquals(5, model.requests().size());
  }

  @Test
  void shouldRequestOneCredentialForConcurrentJobs() throws InterruptedException {
    use(Source.AZURE);
    var release = new CountDownLatch(1);
    issuer.answer(
        out -> {
          release.await();
          credential(Source.AZURE).write(out);
        });
    String tenant = WorkerRig.IDENTITY_TENANT;
    rig.offer(job(AZURE_OPENAI, tenant), job(AZURE_OPENAI, tenant));
    issuer.awaitRequests(1);

    release.countDown();

    assertInstanceOf(CompleteJob.class, rig.outcome());
    assertInstanceOf(CompleteJob.class, rig.outcome());
    assertEquals(1, issuer.requests().size());
  }

  @ParameterizedTest
  @EnumSource
  void shouldRefuseOtherTenantsAndEndpointsEvenWithACachedCredential(Source source) {
    use(source);
    tokenOf(source.provider);
    String code = IdentitySettings.REFUSED;
    String keys = source == Source.AZURE ? IdentitySettings.AZURE_KEYS : IdentitySettings.AWS_KEYS;

    for (String tenant : List.of("other", Tenants.DEFAULT))
      assertFailure(0, code, keys + ".tenants", rig.run(job(source.provider, tenant)));
    for (String url : List.of(other.url(""), "URL/files", "URL/a/..", "URL/%2e%2e", "URL/openai/x"))
      assertFailure(0, code, keys + ".endpoints", run(source.provider.replace("URL", url)));
    for (String name : List.of("'.'", "'..'", "'a/../../files'"))
      assertFailure(0, code, keys + ".endpoints", run(source.provider.replace("'m'", name)));

    assertEquals(1, model.requests().size());
    assertEquals(List.of(), other.requests());
  }

  @Test
  void shouldFollowNoRedirectOfTheProvider() {
    use(Source.AZURE);
    model.answer(response(307, "", "Location: " + model.url("/files")));

    assertFailure(2, "FAILED_MODEL_CALL", "status 307", run(AZURE_OPENAI));
    assertEquals(1, model.requests().size());
  }

  @Test
  void shouldLetNoInputChangeTheIdentityOrTheRoute() {
    use(Source.WEB_IDENTITY);
    use(Source.AZURE);
    String type = "'managedIdentity'";
    String client = AZURE_OPENAI.replace(type, type + ",'clientId':'ID'");
    assertFailure(0, IdentitySettings.REFUSED, "another identity", run(client));
    for (String name : List.of("authorityHost", "scope", "apiKey")) {
      String provider = AZURE_OPENAI.replace(type, type + ",'" + name + "':'x'");
      assertFailure(0, "", name + "' is set", run(provider));
    }
    for (String provider : List.of(FOUNDRY, MANTLE, BEDROCK)) {
      for (String input : List.of("headers", "queryParameters")) {
        String more = "'%s':{'X-Forwarded-Host':'x'},'endpoint'".formatted(input);
        assertFailure(0, "", "X-Forwarded-Host' is set", run(provider.replace("'endpoint'", more)));
      }
    }
    assertEquals(List.of(), issuer.requests());

    assertEquals("hush-token-1", tokenOf(client.replace("'ID'", "'client'")));
  }

  @Test
  void shouldServeTheOtherBackendsAndModelsWithAnArn() {
    use(Source.AZURE);
    String beta = "'headers':{'anthropic-beta':'a','X-Empty':''},'endpoint'";
    assertEquals("hush-token-1", tokenOf(FOUNDRY.replace("'endpoint'", beta)));
    Request request = model.requests().getLast();
    assertEquals("a", request.header("anthropic-beta"));
    assertFalse(request.headers().toString().matches("(?i).*(x-empty|api-key).*"));

    use(Source.CONTAINER);
    assertEquals("hush-token-2", tokenOf(MANTLE));
    assertTrue(model.requests().getLast().header("Authorization").contains("/bedrock-mantle/"));
    String arn = "'arn:aws:bedrock:eu-west-1:1:inference-profile/eu.claude-v1:0'";
    assertEquals("hush-token-2", tokenOf(BEDROCK.replace("'m'", arn)));
  }

  /// Without a client, so nothing can be sent to these addresses.
  @Test
  void shouldDeriveTheUsualAddresses() {
    var platform = new Platform(rig.environment, null, null);
    var aws = new AwsRole(platform);
    assertEquals("sts.amazonaws.com", aws.sts().getHost());
    rig.environment.put("AWS_DEFAULT_REGION", "cn-north-1");
    assertEquals("sts.cn-north-1.amazonaws.com.cn", aws.sts().getHost());
    rig.environment.put("AWS_REGION", "eu-west-1");
    assertEquals("https://sts.eu-west-1.amazonaws.com", aws.sts().toString());
    rig.environment.put("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "/v2/credentials/a");
    assertEquals("/v2/credentials/a", aws.agent().getPath());
    rig.environment.put("AZURE_TENANT_ID", "a");
    assertEquals(
        "https://login.microsoftonline.com/a/oauth2/v2.0/token",
        new AzureWorkload(platform, "").tokenEndpoint().toString());
  }
}
