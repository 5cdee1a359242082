package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The calls about secrets, and about the cluster variables and expressions that name them.
@Tag("slow")
@Tag("access")
class SecretsApiTest {
  private static final String GLOBAL = "cluster-variables/global";
  private static final String EVALUATION = "expression/evaluation";
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
        <process id="order" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
          <serviceTask id="task"><extensionElements><zeebe:taskDefinition type="work"/></extensionElements></serviceTask>
        </process>
      </definitions>
      """;

  private static BrokerWithCallers broker;
  private static Api admin;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    Path secrets = Files.createDirectories(directory.resolve("secrets/acme")).getParent();
    Files.writeString(secrets.resolve("A"), "a");
    Files.writeString(secrets.resolve("B"), "b");
    Files.write(secrets.resolve("binary"), new byte[] {(byte) 0xff});
    Files.writeString(secrets.resolve("acme/A"), "of acme");
    broker =
        new BrokerWithCallers(
            directory,
            "camunda.secrets.stores.file.default.path=" + secrets,
            "camunda.connector.secret-provider.environment.tenantaware=true",
            "camunda.connector.secret-provider.environment.enabled=false");
    admin = broker.as(new Caller("root", Set.of(Role.ADMINISTER), List.of()));
    admin.post(GLOBAL, "{'name':'plain','value':'camunda.secrets.B'}").json();
    admin
        .post(GLOBAL, "{'name':'tax','value':1,'metadata':{'region':'EU','year':2026,'code':'7'}}")
        .json();
    admin
        .post(
            GLOBAL,
            "{'name':'shop','value':'camunda.secrets.A','kind':'SECRET_REFERENCE','metadata':{'region':'US','code':7}}")
        .json();
  }

  @AfterAll
  static void stop() {
    broker.close();
  }

  private static Api granted(Grants.Builder grants) {
    return broker.as(new Caller("ada", Set.of(), List.of(), false, grants.build("ada", List.of())));
  }

  private static String text(JsonNode node) {
    return node.toString().replace('"', '\'');
  }

  /// The values, then the codes of the errors.
  private static List<String> resolve(Api api, String more, String... names) {
    var references = Stream.of(names).map("'camunda.secrets.%s'"::formatted).toList();
    JsonNode answer =
        api.post("secrets/resolve", "{%s'references':%s}".formatted(more, references)).json();
    return Stream.concat(
            answer.findValuesAsText("value").stream(), answer.findValuesAsText("code").stream())
        .toList();
  }

  @Test
  void shouldAnswerEachReferenceByItself() {
    assertEquals(
        List.of("a", "NOT_FOUND", "INVALID_REFERENCE", "UNREADABLE"),
        resolve(admin, "", "A", "A", "C", "acme/A", "binary"));
  }

  @Test
  void shouldRefuseMalformedRequest() {
    String many = Collections.nCopies(21, "'a'").toString();
    for (String references : List.of("null", "'a'", "[null]", many))
      assertEquals(
          400, admin.post("secrets/resolve", "{'references':%s}".formatted(references)).status());
  }

  @Test
  void shouldCheckThePermissionOnEachReference() {
    // given
    var grants = new Grants.Builder();
    grants.on(new Permit(ResourceType.SECRET, PermissionType.READ), "camunda.secrets.B");
    grants.on(new Permit(ResourceType.SECRET, PermissionType.REVEAL), "camunda.secrets.A");
    Api ada = granted(grants);

    // then
    assertEquals("{'references':['camunda.secrets.B']}", text(ada.post("secrets/list", "").json()));
    assertEquals(List.of("a", "ACCESS_DENIED", "ACCESS_DENIED"), resolve(ada, "", "A", "B", "C"));
  }

  @Test
  void shouldRevealNothingToAnonymousCaller() {
    assertEquals(List.of("ACCESS_DENIED"), resolve(broker.as(Caller.ANYBODY), "", "A"));
  }

  @Test
  void shouldKeepCallerToItsTenant() {
    // given
    Api acme = broker.as(new Caller("bob", Set.of(Role.ADMINISTER), List.of("acme")));

    // then
    assertEquals(List.of("of acme", "NOT_FOUND"), resolve(acme, "'tenantId':'acme',", "A", "B"));
    assertEquals(
        403, acme.post("secrets/resolve", "{'references':['camunda.secrets.A']}").status());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          {'kind':'JSON'}                                   | [plain, tax]
          {'kind':{'$neq':'JSON'}}                          | [shop]
          {'kind':{'$exists':false}}                        | []
          {'metadata':{'region':'EU','year':{'$gte':2026}}} | [tax]
          {'metadata':{'code':'7'}}                         | [tax]
          {'metadata':{'code':7}}                           | [shop]
          {'metadata':{'region':{'$in':['EU','US']}}}       | [shop, tax]
          {'metadata':{'region':{'$like':'U*'}}}            | [shop]
          {'metadata':{'region':{'$neq':'EU'}}}             | [plain, shop]
          {'metadata':{'year':{'$exists':true}}}            | [tax]
          {'metadata':{'year':{'$exists':false}}}           | [plain, shop]
          """)
  void shouldFindClusterVariablesByKindAndMetadata(String filter, String names) {
    assertEquals(
        names,
        admin.search("cluster-variables", filter).json().findValuesAsText("name").stream()
            .sorted()
            .toList()
            .toString());
  }

  @Test
  void shouldShowKindAndMetadata() {
    assertTrue(text(admin.get(GLOBAL + "/plain").json()).endsWith("'kind':'JSON','metadata':{}}"));
    assertTrue(
        text(admin.get(GLOBAL + "/shop").json())
            .endsWith("'kind':'SECRET_REFERENCE','metadata':{'region':'US','code':7}}"));
  }

  @Test
  void shouldRefuseOtherKindsAndMetadata() {
    for (String more :
        List.of("'kind':'X'", "'metadata':{'a':true}", "'metadata':{'a':[]}", "'metadata':{'':1}"))
      assertEquals(
          400, admin.post(GLOBAL, "{'name':'n','value':1,%s}".formatted(more)).status(), more);
  }

  @Test
  void shouldListOnlySecretsReferencedByTheExpressionOrASecretClusterVariable() {
    // when
    JsonNode answer =
        admin
            .post(
                EVALUATION,
                "{'expression':'=[camunda.secrets.X, camunda.vars.env.shop, camunda.vars.env.plain, v]','variables':{'v':'camunda.secrets.Y'}}")
            .json();

    // then
    assertEquals(
        "['camunda.secrets.X','camunda.secrets.A','camunda.secrets.B','camunda.secrets.Y']",
        text(answer.get("result")));
    assertEquals(
        "[{'storeId':'default','secretName':'A'},{'storeId':'default','secretName':'X'}]",
        text(answer.get("referencedSecrets")));
  }

  @Test
  void shouldEvaluateInScopeForWhoMayReadItsInstance() {
    // given
    admin.upload("deployments", "resources", Map.of("order.bpmn", MODEL)).json();
    var grants = new Grants.Builder();
    grants.on(new Permit(ResourceType.EXPRESSION, PermissionType.EVALUATE), "*");
    Api stranger = granted(grants);
    grants.on(
        new Permit(ResourceType.PROCESS_DEFINITION, PermissionType.READ_PROCESS_INSTANCE), "order");
    Api reader = granted(grants);
    Api acme = broker.as(new Caller("bob", Set.of(Role.ADMINISTER), List.of("acme")));

    for (int i = 0; i < 3; i++) {
      String key =
          admin
              .post(
                  "process-instances", "{'processDefinitionId':'order','variables':{'a':1,'b':2}}")
              .json()
              .get("processInstanceKey")
              .asText();

      // when
      String request =
          "{'expression':'=[a, b, camunda.processInstance.key, camunda.vars.env.tax]','variables':{'b':3},'scopeKey':'%s'"
              .formatted(key);

      // then
      assertEquals(
          "[1,3,%s,1]".formatted(key),
          text(admin.post(EVALUATION, request + "}").json().get("result")));
      assertEquals(
          "[1,3,%s,null]".formatted(key),
          text(reader.post(EVALUATION, request + "}").json().get("result")));
      assertEquals(403, stranger.post(EVALUATION, request + "}").status());
      assertEquals(404, acme.post(EVALUATION, request + ",'tenantId':'acme'}").status());
    }
  }
}
