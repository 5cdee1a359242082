package io.skep.bootstrap.webhook;

import static io.skep.bootstrap.webhook.Models.messageStart;
import static io.skep.bootstrap.webhook.Models.noneStart;
import static io.skep.bootstrap.webhook.Models.process;
import static io.skep.bootstrap.webhook.Models.start;
import static io.skep.bootstrap.webhook.Models.waiting;
import static io.skep.bootstrap.webhook.WebhookBroker.PARTS;
import static io.skep.bootstrap.webhook.WebhookBroker.part;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.webhook.WebhookBroker.Deployed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests to a broker with three partitions. Each follows its deployment at once.
@Tag("slow")
@Tag("connectors")
class WebhooksTest {
  private static final String AMOUNT = "resultExpression ={amount: request.body.amount}";
  private static final String TOKEN = "the \"token\\ of the shop";

  @TempDir static Path directory;
  private static WebhookBroker broker;

  @BeforeAll
  static void startBroker() throws IOException {
    Path secrets = Files.createDirectory(directory.resolve("secrets"));
    Files.writeString(secrets.resolve("TOKEN"), TOKEN);
    Files.writeString(secrets.resolve("KEY"), "Jefe");
    Files.writeString(secrets.resolve("EMPTY"), "");
    broker =
        new WebhookBroker(
            directory,
            "skep.connectors.enabled=true",
            "skep.connectors.webhooks.maxBodySize=4KB",
            "skep.documents.maxCount=4",
            "skep.broker.data.inMemory=true",
            "skep.documents.directory=" + directory.resolve("documents"),
            "camunda.secrets.stores.file.default.path=" + secrets);
  }

  @AfterAll
  static void stopBroker() {
    if (broker != null) broker.close();
  }

  @Test
  void shouldCreateAnInstanceWithWhatTheRequestHas() {
    // given
    String result =
        "resultExpression ={all: [request.body.a, request.params.p, request.headers.h]}";
    Deployed deployed = broker.deploy(process("plain", noneStart("new", "plain", result)));

    // when
    JsonNode answer = broker.json("PUT /inbound/plain?p=x%20y", "{'a':1}", "H: up");

    // then
    JsonNode job = broker.job("new");
    assertEquals(List.of(), deployed.warnings());
    assertEquals("{\"all\":[1,\"x y\",\"up\"]}", job.path("variables").toString());
    assertEquals(
        job.path("processInstanceKey").asLong(), answer.path("processInstanceKey").asLong());
    assertTrue(
        broker
            .metrics()
            .contains("skep_webhook_requests_total{process=\"plain\",status=\"200\"} 1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"catch", "receive", "boundary", "handler"})
  void shouldMoveOnTheInstanceWithTheKey(String kind) {
    // given
    broker.deploy(process("waits-" + kind, start(), waiting(kind, kind, kind, AMOUNT)));
    broker.embedded().create("waits-" + kind, "{\"id\":6}");
    long meant = broker.embedded().create("waits-" + kind, "{\"id\":7}");

    // when
    JsonNode answer = broker.json("POST /inbound/" + kind, "{'id':7,'amount':5}");

    // then
    JsonNode job = broker.job(kind);
    assertTrue(answer.has("messageKey"));
    assertEquals(meant, job.path("processInstanceKey").asLong());
    assertEquals(5, job.path("variables").path("amount").asInt());
    assertEquals(422, broker.status(kind, "{'amount':5}"));
  }

  @Test
  void shouldHaveItsSenderRepeatARequestWhileTheProcessIsPaused() {
    // given
    broker.deploy(process("paused-process", noneStart("paused", "paused")));
    assertEquals(204, broker.rest("PUT /v2/processes/paused-process/pause").statusCode());

    // when
    int whilePaused = broker.status("paused", "{}", "Idempotency-Key: delivery-9");
    broker.rest("DELETE /v2/processes/paused-process/pause");

    // then
    assertEquals(503, whilePaused);
    assertEquals(200, broker.status("paused", "{}", "Idempotency-Key: delivery-9"));
    broker.job("paused");
  }

  @Test
  void shouldStartOnceForARepeatedMessageId() {
    // given
    broker.deploy(
        process(
            "once-process", messageStart("once", "once", "messageIdExpression =request.body.id")));

    // when
    JsonNode first = broker.json("POST /inbound/once", "{'id':'a'}");
    JsonNode repeated = broker.json("POST /inbound/once", "{'id':'a'}");

    // then
    assertTrue(first.has("messageKey"));
    assertTrue(repeated.isEmpty());
    broker.job("once");
    assertTrue(broker.jobs("once", -1).isEmpty());
  }

  @Test
  void shouldStartOnceForARepeatedIdempotencyKeyEvenAfterADeployment() {
    // given
    String key = "Idempotency-Key: delivery-1";
    broker.deploy(process("keyed-process", noneStart("keyed", "keyed")));
    broker.deploy(process("other-process", messageStart("other-keyed", "other-keyed")));
    JsonNode first = broker.json("POST /inbound/keyed", "{'amount':1}", key, "X-Attempt: 1");
    JsonNode message = broker.json("POST /inbound/other-keyed", "{'amount':1}", key);

    // when
    broker.deploy(process("keyed-process", noneStart("keyed", "keyed", AMOUNT)));
    JsonNode repeated = broker.json("POST /inbound/keyed", "{'amount':1}", key, "X-Attempt: 2");

    // then
    assertEquals(first, repeated);
    assertTrue(message.has("messageKey"));
    assertEquals(message, broker.json("POST /inbound/other-keyed", "{'amount':1}", key));
    assertEquals(422, broker.status("keyed", "{'amount':2}", key));
    for (String type : List.of("keyed", "other-keyed")) {
      broker.job(type);
      assertTrue(broker.jobs(type, -1).isEmpty());
    }
  }

  @Test
  void shouldChooseAnElementByItsCondition() {
    // given
    String consume = "consumeUnmatchedEvents true";
    broker.deploy(
        process(
            "sizes",
            messageStart("small", "sizes", "activationCondition =request.body.amount < 10", AMOUNT),
            messageStart("large", "sizes", "activationCondition =request.body.amount > 5", AMOUNT),
            messageStart("never", "never", "activationCondition =false", consume)));

    // then
    assertEquals(422, broker.status("sizes", "{'amount':7}"));
    assertEquals(422, broker.status("sizes", "{}"));
    assertEquals(200, broker.status("sizes", "{'amount':1}"));
    assertEquals(200, broker.status("sizes", "{'amount':20}"));
    assertEquals(200, broker.status("never", "{}"));
    assertEquals("{'amount':1}", broker.variables("small"));
    assertEquals("{'amount':20}", broker.variables("large"));
    assertTrue(broker.jobs("never", -1).isEmpty());
  }

  @Test
  void shouldAnswerWithTheResultOfTheInstanceAndNoHeaderOfTheOrigin() {
    // given
    String webhook =
        Models.webhook(
            "sum",
            AMOUNT,
            "synchronousResponse true",
            "inbound.responseExpression ={statusCode: 201, body: correlation.variables,"
                + " headers: {\"X-Echo\": request.body.echo, \"Set-Cookie\": \"a=b\"}}");
    broker.deploy(process("sum", "<startEvent id='start'>" + webhook + "</startEvent>"));

    // when
    var answer = broker.send("POST /inbound/sum", "{'amount':3,'echo':'hi'}");
    var broken = broker.send("POST /inbound/sum", "{'amount':3,'echo':'a\\r\\nb: c'}");

    // then
    assertEquals("201 {\"amount\":3}", answer.statusCode() + " " + answer.body());
    assertEquals(Optional.of("hi"), answer.headers().firstValue("x-echo"));
    assertEquals(Optional.empty(), answer.headers().firstValue("set-cookie"));
    assertTrue(answer.headers().firstValue("content-security-policy").isPresent());
    assertEquals("200 ", broken.statusCode() + " " + broken.body());
  }

  @Test
  void shouldCorrelateAtOnceOrRefuse() {
    // given
    String sync = "synchronousResponse true";
    broker.deploy(
        process(
            "now-process",
            messageStart("now", "now", sync),
            start(),
            waiting("catch", "no", "no", sync)));

    // when
    JsonNode answer = broker.json("POST /inbound/now", "");

    // then
    assertEquals(
        broker.job("now").path("processInstanceKey").asLong(),
        answer.path("processInstanceKey").asLong());
    assertEquals(422, broker.status("no", "{'id':'nobody'}"));
  }

  @Test
  void shouldCheckPasswordsAndKeysAndStoreNeither() {
    // given
    String whole = "resultVariable all";
    broker.deploy(
        process(
            "guarded",
            messageStart(
                "basic",
                "basic",
                whole,
                "inbound.auth.type BASIC",
                "inbound.auth.username ada",
                "inbound.auth.password {{secrets.KEY}}"),
            messageStart(
                "key",
                "key",
                whole,
                "inbound.auth.type APIKEY",
                "inbound.auth.apiKey secrets.KEY")));

    // then
    assertEquals(401, broker.status("basic", ""));
    assertEquals(401, broker.status("basic", "", basic("ada:{{secrets.KEY}}")));
    assertEquals(401, broker.status("key", ""));
    assertEquals(401, broker.status("key", "", "authorization: Bearer Jef"));
    assertEquals(200, broker.status("basic", "", basic("ada:Jefe")));
    assertEquals(200, broker.status("key", "", "authorization: Bearer Jefe"));
    assertTrue(broker.variables("basic").contains("'authorization':'Basic ***'"));
    assertTrue(broker.variables("key").contains("'authorization':'Bearer ***'"));
    assertTrue(broker.jobs("basic", -1).isEmpty() && broker.jobs("key", -1).isEmpty());
  }

  private static String basic(String credentials) {
    return "authorization: Basic "
        + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"MISSING", "EMPTY"})
  void shouldRefuseAllRequestsIfTheSecretIsUnavailable(String name) {
    // given
    String key = "key-secrets." + name;
    Deployed deployed =
        broker.deploy(
            process(
                name + "-process",
                noneStart(
                    name,
                    name,
                    "inbound.auth.type APIKEY",
                    "inbound.auth.apiKey " + key,
                    "inbound.auth.apiKeyLocator =request.body.key")));

    // then
    assertTrue(deployed.warnings().getFirst().contains(name));
    for (String body : List.of("{}", "{'key':'key-'}", "{'key':'%s'}".formatted(key)))
      assertEquals(500, broker.status(name, body));
  }

  @Test
  void shouldLeaveASecretThatARequestNamesAsText() {
    // given
    broker.deploy(process("echoing", noneStart("echo", "echo", AMOUNT)));

    // when
    broker.json("POST /inbound/echo", "{'amount':'{{secrets.KEY}}'}");

    // then
    assertEquals("{'amount':'{{secrets.KEY}}'}", broker.variables("echo"));
  }

  @Test
  void shouldAnswerAChallengeWithoutASignatureAndTakeNothingElse() {
    // given
    broker.deploy(
        process(
            "signed-process",
            noneStart(
                "signed",
                "signed",
                "inbound.shouldValidateHmac enabled",
                "inbound.hmacSecret {{secrets.KEY}}",
                "inbound.hmacHeader X-Signature",
                "inbound.hmacAlgorithm sha_1",
                "inbound.verificationExpression =if request.headers.token = \"{{secrets.TOKEN}}\""
                    + " then {body: request.params.challenge} else null")));
    String text = "content-type: text/plain";
    String signature = "x-signature: sha1=effcdf6ae5eb2fa2d27416d5f184df9c259a7c79";

    // then
    assertEquals(
        "42", broker.send("GET /inbound/signed?challenge=42", "", "token: " + TOKEN).body());
    assertEquals(401, broker.status("signed?challenge=42", "", "token: other"));
    assertEquals(401, broker.status("signed", "something else", text, signature));
    assertTrue(broker.jobs("signed", -1).isEmpty());
    assertEquals(200, broker.status("signed", "what do ya want for nothing?", text, signature));
  }

  @Test
  void shouldKeepPartsAsDocumentsUnlessTheRequestIsNotTaken() {
    // given
    broker.deploy(
        process(
            "files-process",
            messageStart(
                "files",
                "files",
                "correlationKeyExpression =request.body.id",
                "resultExpression ={id: request.body.id, file: documents[2]}")));
    String file = part("f", "bill.txt", "twelve euros") + "--b--\r\n";

    // when
    assertEquals(200, broker.status("files", part("id", "", "A-1") + file, PARTS));

    // then
    JsonNode document = broker.job("files").path("variables").path("file");
    assertEquals("bill.txt", document.path("metadata").path("fileName").asText());
    String path = "/v2/documents/" + document.path("documentId").asText();
    assertEquals("twelve euros", broker.send("GET " + path, "").body());
    assertEquals(422, broker.status("files", file, PARTS));
    // There is room for these two only if the refused one is gone.
    assertEquals(200, broker.status("files", part("id", "", "A-2") + file, PARTS));
    assertEquals(507, broker.status("files", part("id", "", "A-3") + file, PARTS));
  }

  @Test
  void shouldRejectInvalidRequestsWithTheMatchingStatus() {
    // given
    broker.deploy(process("strict-process", noneStart("strict", "strict", "inbound.method post")));

    // when
    var other = broker.send("GET /inbound/strict", "");

    // then
    assertEquals(405, other.statusCode());
    assertEquals(Optional.of("POST"), other.headers().firstValue("allow"));
    for (String context : List.of("unknown", "", "strict/more", "Strict"))
      assertEquals(404, broker.status(context, ""));
    assertEquals(400, broker.status("strict", "{'a':"));
    assertEquals(413, broker.status("strict", " ".repeat(5_000)));
    assertEquals(200, broker.status("strict", "", "origin: https://shop.example.com"));
  }

  @Test
  void shouldFollowNewAndDeletedVersionsAtOnce() {
    // given
    broker.deploy(process("moving", messageStart("here", "here")));
    assertEquals(200, broker.status("here", ""));

    // when
    Deployed second = broker.deploy(process("moving", messageStart("there", "there")));

    // then
    assertEquals(404, broker.status("here", ""));
    assertEquals(200, broker.status("there", ""));
    cancel(broker.job("there").path("processInstanceKey").asLong());

    // when
    broker.delete(second);

    // then
    assertEquals(404, broker.status("there", ""));
    assertEquals(200, broker.status("here", ""));
  }

  @Test
  void shouldServeAnOlderVersionWhileItHasInstances() {
    // given
    broker.deploy(
        process(
            "aging",
            start(),
            waiting("catch", "old", "both"),
            waiting("catch", "gone", "only-old")));
    long instance = broker.embedded().create("aging", "{\"id\":\"a\"}");
    broker.deploy(process("aging", start(), waiting("catch", "young", "both")));
    broker.embedded().create("aging", "{\"id\":\"b\"}");

    // when
    assertEquals(200, broker.status("both", "{'id':'a'}"));
    assertEquals(200, broker.status("both", "{'id':'b'}"));

    // then
    assertEquals("{'id':'a'}", broker.variables("old"));
    assertEquals("{'id':'b'}", broker.variables("young"));
    assertEquals(200, broker.status("only-old", "{'id':'c'}"));
    assertEquals(List.of("LISTENING aging 2", "LISTENING aging 1"), listed("both"));

    // when
    cancel(instance);

    // then
    assertEquals(404, broker.status("only-old", "{'id':'c'}"));
    assertEquals(List.of("LISTENING aging 2"), listed("both"));
  }

  @Test
  void shouldLetNoOlderVersionSendTheMessageThatTheNewestGuards() {
    // given
    broker.deploy(process("tighter-process", start(), waiting("catch", "tighter", "tighter")));
    broker.embedded().create("tighter-process", "{\"id\":\"a\"}");

    // when
    String[] guard = {"inbound.auth.type APIKEY", "inbound.auth.apiKey k"};
    broker.deploy(
        process("tighter-process", start(), waiting("catch", "tighter", "tighter", guard)));

    // then
    assertEquals(401, broker.status("tighter", "{'id':'a'}"));
    assertEquals(200, broker.status("tighter", "{'id':'a'}", "authorization: Key k"));
    assertEquals("{'id':'a'}", broker.variables("tighter"));
  }

  @Test
  void shouldLeaveAContextWithItsFirstProcessUntilThatIsDeleted() {
    // given
    Deployed first = broker.deploy(process("owner", answering("first")));
    Deployed rival = broker.deploy(process("rival", answering("rival")));
    Deployed second = broker.deploy(process("owner", answering("second")));

    // when
    broker.delete(first);

    // then
    assertTrue(rival.warnings().getFirst().contains("process 'owner' holds it"));
    assertEquals(List.of(), second.warnings());
    assertEquals("second", broker.send("POST /inbound/contested", "").body());
    assertEquals(List.of("CONTEXT_TAKEN rival 1", "LISTENING owner 2"), listed("contested"));

    // when
    broker.delete(second);

    // then
    assertEquals("rival", broker.send("POST /inbound/contested", "").body());
    broker.delete(rival);
    assertEquals(404, broker.status("contested", ""));
  }

  /// Creates no instance, which would keep its version from being deleted.
  private static String answering(String text) {
    return noneStart(
        "start", "contested", "inbound.verificationExpression ={body: \"%s\"}".formatted(text));
  }

  @Test
  void shouldWarnOfWhatNothingServesAndOfWhatCannotWork() {
    // given
    broker.jobs("io.camunda:served:1", -1);

    // when
    Deployed deployed =
        broker.deploy(
            process(
                "mixed",
                Models.task("rest", "io.camunda:http-json:1"),
                Models.task("served", "io.camunda:served:1"),
                Models.task("mail", "io.camunda:sendgrid:1"),
                messageStart("slack", "slack", "inbound.type io.camunda:slack-webhook:1"),
                messageStart("kafka", "", "inbound.type io.camunda:connector-kafka-inbound:1"),
                messageStart(
                    "keys",
                    "keys",
                    "inbound.auth.type JWT",
                    "inbound.auth.jwt.jwkUrl https://localhost/keys"),
                messageStart(
                    "container",
                    "container",
                    "inbound.auth.type JWT",
                    "inbound.auth.jwt.jwkUrl http://key_server/keys"),
                messageStart("broken", "broken", "inbound.auth.type BASIC"),
                messageStart("beside", "broken")));

    // then
    assertEquals(
        List.of("mail", "slack", "kafka", "keys", "container", "broken", "beside"),
        deployed.warnings().stream().map(warning -> warning.split(":", 2)[0]).toList());
    assertEquals(404, broker.send("POST /inbound/slack", "").statusCode());
    var answer = broker.send("POST /inbound/broken", "");
    assertEquals(500, answer.statusCode());
    assertFalse(answer.body().contains("inbound.auth"));
  }

  private static void cancel(long instanceKey) {
    String call = "POST /v2/process-instances/%d/cancellation".formatted(instanceKey);
    assertEquals(204, broker.send(call, "{}").statusCode());
  }

  private static List<String> listed(String context) {
    return broker
        .json("GET /v2/webhooks", "")
        .path("items")
        .valueStream()
        .filter(item -> item.path("context").asText().equals(context))
        .map(
            item ->
                "%s %s %s"
                    .formatted(
                        item.path("state").asText(),
                        item.path("processDefinitionId").asText(),
                        item.path("processDefinitionVersion")))
        .toList();
  }
}
