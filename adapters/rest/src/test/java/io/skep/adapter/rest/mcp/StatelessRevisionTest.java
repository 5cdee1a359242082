package io.skep.adapter.rest.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.http.Response;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// JSON has ' for ".
class StatelessRevisionTest {
  private static final String VERSION = "2026-07-28";

  private final StatelessRevision revision =
      new StatelessRevision("1.0", "Use it", List.of("2025-11-25"));

  @Test
  void shouldDescribeTheServerWithoutTheSdk() {
    var headers = headers(VERSION, "server/discover", null);

    JsonNode response = revision.respond(headers, request("server/discover"), () -> fail());

    assertEquals(
        json(
            """
            {'jsonrpc':'2.0','id':7,'result':{'instructions':'Use it','supportedVersions':['2026-07-28','2025-11-25'],
             'capabilities':{'tools':{}},'resultType':'complete','ttlMs':0,'cacheScope':'private',
             '_meta':{'io.modelcontextprotocol/serverInfo':{'name':'Skep','version':'1.0'}}}}
            """),
        response);
  }

  @ParameterizedTest
  @CsvSource({
    "tools/list, , true",
    "tools/call, look, false",
    "tools/call, =?base64?bG9vaw==?=, false"
  })
  void shouldCompleteTheResultOfTheSdk(String method, String name, boolean hasCacheHints) {
    JsonNode result =
        revision
            .respond(
                headers(VERSION, method, name), request(method), () -> json("{'result':{'a':1}}"))
            .get("result");

    assertEquals(1, result.get("a").asInt());
    assertEquals("complete", result.get("resultType").asText());
    assertEquals(hasCacheHints, result.has("ttlMs"));
  }

  @ParameterizedTest
  @CsvSource({
    "tools/list, , tools/list, , 400, -32020",
    "tools/list, 2025-11-25, tools/list, , 400, -32020",
    "tools/list, 2026-07-28, , , 400, -32020",
    "tools/call, 2026-07-28, tools/list, look, 400, -32020",
    "tools/call, 2026-07-28, tools/call, , 400, -32020",
    "tools/call, 2026-07-28, tools/call, other, 400, -32020",
    "tools/call, 2026-07-28, tools/call, =?base64?!?=, 400, -32020",
    "initialize, 2026-07-28, initialize, , 404, -32601",
    "ping, 2026-07-28, ping, , 404, -32601"
  })
  void shouldRejectARequestBeforeAnyToolRuns(
      String method, String version, String methodHeader, String name, int status, int code) {
    var headers = headers(version, methodHeader, name);
    assertTrue(StatelessRevision.isUsed(headers, request(method)));

    Response response = rejection(() -> revision.respond(headers, request(method), () -> fail()));

    assertEquals(status, response.status());
    assertEquals(code, Trees.read(response.body()).at("/error/code").asInt());
  }

  @Test
  void shouldRequireMetadataOnlyInThisRevision() {
    JsonNode bare = json("{'id':7,'method':'tools/list'}");

    Response response =
        rejection(() -> revision.respond(headers(VERSION, "tools/list", null), bare, () -> fail()));

    assertEquals(-32602, Trees.read(response.body()).at("/error/code").asInt());
    assertFalse(StatelessRevision.isUsed(headers("2025-11-25", null, null), bare));
    assertFalse(StatelessRevision.isUsed(headers(null, null, null), bare));
  }

  @Test
  void shouldListTheSupportedVersionsForAnUnknownOne() {
    Response response = rejection(() -> revision.checkVersion(headers("2099-01-01", null, null)));

    JsonNode error = Trees.read(response.body()).get("error");
    assertEquals(-32022, error.get("code").asInt());
    assertEquals(
        json("{'requested':'2099-01-01','supported':['2026-07-28','2025-11-25']}"),
        error.get("data"));
  }

  private static Response rejection(Runnable call) {
    return assertThrows(RpcError.class, call::run).response(IntNode.valueOf(7));
  }

  private static StatelessRevision.Headers headers(String version, String method, String name) {
    var all = new HashMap<String, String>();
    all.put("mcp-protocol-version", version);
    all.put("mcp-method", method);
    all.put("mcp-name", name);
    return all::get;
  }

  private static JsonNode request(String method) {
    return json(
        """
        {'id':7,'method':'%s','params':{'name':'look','_meta':{
         'io.modelcontextprotocol/protocolVersion':'2026-07-28','io.modelcontextprotocol/clientCapabilities':{}}}}
        """
            .formatted(method));
  }

  private static ObjectNode json(String text) {
    return (ObjectNode) Trees.read(text.replace('\'', '"').getBytes(UTF_8));
  }
}
