package io.skep.adapter.connector.webhook;

import static io.skep.adapter.connector.webhook.Requests.webhook;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.JsonFeel;
import io.skep.adapter.connector.core.RulesProbe;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.ConnectorElement.Property;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import io.skep.port.out.secret.SecretStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookReaderTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NONE_START    | inbound.context a/b                                        | inbound.context
          NONE_START    | inbound.context a--b                                       | inbound.context
          NONE_START    | inbound.method trace                                       | inbound.method
          NONE_START    | inbound.auth.type OAUTH                                    | inbound.auth.type
          NONE_START    | inbound.auth.password hunter2                              | inbound.auth.type
          NONE_START    | inbound.authorizationType JWT                              | inbound.auth.type
          NONE_START    | inbound.auth.type BASIC;inbound.auth.username ada          | inbound.auth.password
          NONE_START    | inbound.auth.type APIKEY;inbound.auth.apiKey =hunter2      | inbound.auth.apiKey
          NONE_START    | inbound.auth.type JWT                                      | inbound.auth.jwt.jwkUrl
          NONE_START    | inbound.auth.type JWT;inbound.auth.jwt.requiredPermissions a | permissionsExpression
          NONE_START    | inbound.shouldValidateHmac yes                             | shouldValidateHmac
          NONE_START    | inbound.shouldValidateHmac enabled                         | inbound.hmacSecret
          NONE_START    | inbound.hmacSecret hunter2                                 | inbound.hmacHeader
          NONE_START    | inbound.hmacSecret k;inbound.hmacHeader h;inbound.hmacScopes URL       | hmacScopes
          NONE_START    | inbound.hmacSecret k;inbound.hmacHeader h;inbound.hmacScopes TIMESTAMP | hmacTimestampHeader
          NONE_START    | inbound.hmacPreviousSecret hunter2                         | inbound.hmacSecret
          NONE_START    | inbound.hmacProvider stripe                                | inbound.hmacSecret
          NONE_START    | inbound.hmacProvider paypal;inbound.hmacSecret hunter2     | inbound.hmacProvider
          NONE_START    | inbound.hmacProvider github;inbound.hmacSecret k;inbound.hmacPreviousSecret {{secret.A}} | misspelled secret
          NONE_START    | activationCondition =request.body.a ==                     | activationCondition
          NONE_START    | resultExpression ={a: "{{secrets.A}}"}                     | resultExpression
          NONE_START    | resultExpression ={a: camunda.secrets.A}                   | cannot use a secret
          NONE_START    | inbound.auth.type APIKEY;inbound.auth.apiKey camunda.secrets.A     | misspelled secret
          NONE_START    | inbound.auth.type APIKEY;inbound.auth.apiKey ="camunda.secrets.A"  | misspelled secret
          NONE_START    | inbound.auth.type APIKEY;inbound.auth.apiKey {{camunda.secrets.A}} | misspelled secret
          NONE_START    | inbound.hmacSecret {{secret.A}};inbound.hmacHeader h               | misspelled secret
          NONE_START    | inbound.hmacSecret {{ Secrets.A }};inbound.hmacHeader h            | misspelled secret
          NONE_START    | activationCondition =request.params.key = camunda.secrets.A        | misspelled secret
          NONE_START    | activationCondition =request.params.key = "{{secret.A}}"           | misspelled secret
          NONE_START    | inbound.auth.type JWT;inbound.auth.jwt.jwkUrl https://id/keys;inbound.auth.jwt.subject hunter2 | inbound.auth.jwt.subject
          NONE_START    | inbound.auth.type JWT;inbound.auth.jwt.jwkUrl https://id/keys;inbound.auth.jwt.Issuer a | inbound.auth.jwt.Issuer
          NONE_START    | inbound.auth.type JWT;inbound.auth.jwt.jwkUrl https://id/keys;inbound.auth.audience a | inbound.auth.audience
          NONE_START    | inbound.auth.type JWT;inbound.auth.jwt.jwkUrl https://id/keys;inbound.jwt.requiredPermissions a | inbound.jwt.requiredPermissions
          NONE_START    | inbound.auth.type JWT;inbound.auth.jwt.jwkUrl https://id/keys;inbound.auth.jwt.audience =[] | inbound.auth.jwt.audience
          NONE_START    | inbound.auth.type JWT;inbound.auth.jwt.jwkUrl https://id/keys;inbound.auth.jwt.issuer ;inbound.auth.jwt.issuer a | inbound.auth.jwt.issuer
          NONE_START    | inbound.auth.type NONE;inbound.auth.allowedIps 10.0.0.1 | inbound.auth.allowedIps
          NONE_START    | skep.rules 0.4;inbound.auth.type NONE;inbound.auth.allowedIps 10.0.0.1 | inbound.auth.allowedIps
          NONE_START    | inbound.auth.type JWT;inbound.auth.jwt.jwkUrl https://id/keys;inbound.auth.jwt.requireExpiry no | inbound.auth.jwt.requireExpiry
          NONE_START    | inbound.auth.type NONE;inbound.authorizationType JWT | inbound.authorizationType
          NONE_START    | inbound.hmacSecrets hunter2;inbound.hmacHeader h | inbound.hmacSecrets
          NONE_START    | inbound.shouldValidateHMAC enabled | inbound.shouldValidateHMAC
          NONE_START    | inbound.hmacSecret k;inbound.hmacHeader h;inbound.hmacNonce n | inbound.hmacNonce
          NONE_START    | inbound.slackSigningSecret hunter2 | inbound.slackSigningSecret
          MESSAGE_START | messageTtl -PT1S                                           | messageTtl
          MESSAGE_START | correlationRequired required                               | correlationKeyExpression
          MESSAGE_CATCH | resultVariable r                                           | correlationKeyExpression
          UNSUPPORTED   | resultVariable r                                           | waits for a message
          """)
  void shouldNameThePropertyThatCannotWork(Trigger trigger, String properties, String named) {
    var e = assertThrows(InputException.class, () -> webhook(trigger, properties.split(";", -1)));

    assertTrue(e.getMessage().contains(named), e::getMessage);
    assertFalse(e.getMessage().contains("hunter2"), e::getMessage);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NONE   | inbound.auth.type NONE;inbound.auth.apiKeyLocator =request.params.key;inbound.auth.jwt.issuer a
          NONE   | inbound.auth.type NONE;inbound.auth.future ;inbound.auth.later =;inbound.auth.list =[]
          NONE   | inbound.authorizationType NONE;inbound.hmacAlgorithm sha_256
          NONE   | inbound.shouldValidateHmac disabled;inbound.hmacSecret k;inbound.hmacNonce n
          APIKEY | inbound.auth.type APIKEY;inbound.auth.apiKey k;inbound.auth.username a;inbound.auth.jwt.subject b
          JWT    | inbound.auth.type JWT;inbound.auth.jwt.jwkUrl https://id/keys;inbound.auth.jwt.issuer ;inbound.auth.jwt.audience =
          """)
  void shouldIgnoreEmptyPropertiesAndThoseOfUnusedGuards(String type, String properties) {
    Webhook webhook = webhook(Trigger.NONE_START, properties.split(";", -1));

    assertEquals(type, webhook.authentication().type());
  }

  @ParameterizedTest
  @CsvSource({"RELEASE_0_4, false", "RELEASE_0_5, false", "RELEASE_0_6, true"})
  void shouldEvaluateEachExpressionByTheRulesOfTheVersion(ModelRules sent, boolean isStandard) {
    // given
    var probe = new RulesProbe(Requests.FEEL.reader());
    var feel = new JsonFeel(probe, InstantSource.system());
    var element =
        new ConnectorElement(
            "start",
            ConnectorSettings.WEBHOOK,
            Trigger.MESSAGE_START,
            "=\"order\"",
            List.of(
                new Property(ConnectorElement.CONTEXT, "hook"),
                new Property("correlationKeyExpression", "=1"),
                new Property("resultExpression", "={}")));
    var settings = new ConnectorSettings(List.of(), 1, 1_000, null, null, Set.of(), null, null);
    var core = new ConnectorCore(settings, null, feel, null, null, SecretStore.NONE);
    var version = new InboundVersion(1, 0, "t", "p", 1, true, List.of(), List.of());

    // when
    Webhook webhook = new WebhookReader(feel, Duration.ZERO, _ -> true).read(element.with(sent));
    new Triggers(core, new Formulas(feel, SecretStore.NONE, "t"))
        .message(version, webhook, Trees.object());

    // then
    assertEquals(List.of(isStandard, isStandard, isStandard), probe.isStandard);
  }

  @Test
  void shouldFindASecretWithADotInBackticks() {
    Webhook webhook =
        webhook(
            Trigger.NONE_START,
            "inbound.auth.type APIKEY",
            "inbound.auth.apiKey =camunda.secrets.`hook.key`");

    assertEquals(List.of("{{secrets.hook.key}}"), webhook.withSecrets());
  }

  @Test
  void shouldFindSecretsInEachSpelling() {
    // when
    Webhook webhook =
        webhook(
            Trigger.NONE_START,
            "inbound.auth.type BASIC",
            "inbound.auth.username =\"{{secrets.A}}\"",
            "inbound.auth.password =camunda.secrets.B",
            "inbound.hmacSecret secrets.C",
            "inbound.hmacHeader h",
            "activationCondition =request.body.secrets.E = \"{{ secrets.D }}\"");

    // then
    assertNotNull(webhook.signature());
    assertEquals(
        List.of("secrets.C", "{{secrets.A}}", "{{secrets.B}}", "{{secrets.D}}"),
        webhook.withSecrets());
  }
}
