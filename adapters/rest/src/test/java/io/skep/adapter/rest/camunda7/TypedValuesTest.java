package io.skep.adapter.rest.camunda7;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.api.camunda7.StoredFile;
import io.skep.domain.Seeds;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.http.Problem;
import io.skep.http.Response;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedValuesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"value":{"a":1}} | {"v":{"a":1}}
          {"value":5,"type":"String"} | {"v":"5"}
          {"value":"true","type":"boolean"} | {"v":true}
          {"value":"5","type":"Long"} | {"v":5,"v__type":"Long"}
          {"value":null,"type":"Date"} | {"v":null}
          {"value":"2026-01-02T03:04:05.006+0100","type":"Date"} | {"v":"2026-01-02T03:04:05.006+01:00","v__type":"Date"}
          {"value":"2026-01-02T03:04:05.000UTC+00:00","type":"date"} | {"v":"2026-01-02T03:04:05.000Z","v__type":"Date"}
          {"value":" [1, 2] ","type":"Json"} | {"v":[1,2],"v__type":"Json"}
          {"value":"{}","type":"Object","valueInfo":{"objectTypeName":"x.Y"}} | {"v":{},"v__type":"x.Y"}
          """)
  void shouldStoreJsonAndItsType(String typed, String stored) {
    assertEquals(stored, read(typed).toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          5 | as an object
          {"value":1.5,"type":"Integer"} | whole number
          {"value":40000,"type":"Short"} | from -32768 to 32767
          {"value":"NaN","type":"Double"} | finite
          {"value":"1e999","type":"Double"} | finite
          {"value":"1e999","type":"Long"} | whole number
          {"value":"2026-01-02","type":"Date"} | a date such as
          {"value":"1,\\"more\\":2","type":"Json"} | one valid JSON value
          {"value":"{a:1}","type":"Json"} | one valid JSON value
          {"value":"?","type":"Bytes"} | Base64
          {"value":"AQI=","type":"File"} | filename
          {"value":null,"type":"File","valueInfo":{"filename":"a"}} | Base64
          {"value":"?","type":"File","valueInfo":{"filename":"a"}} | Base64
          {"value":1,"type":"Number8"} | supported type
          {"value":1,"valueInfo":{"transient":true}} | transient
          {"value":"{}","type":"Object","valueInfo":{"serializationDataFormat":"application/xml"}} | contain XML
          {"value":"rO0=","type":"Object","valueInfo":{"serializationDataFormat":"application/x-java-serialized-object"}} | serialized as
          """)
  void shouldRejectAValueThatItCannotStore(String typed, String message) {
    Problem problem = assertThrows(Problem.class, () -> read(typed));

    assertEquals(400, problem.status());
    assertTrue(problem.detail().contains("'v'"), problem.detail());
    assertTrue(problem.detail().contains(message), problem.detail());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"v":3000000000} | "Long","value":3000000000
          {"v":2,"v__type":"Double"} | "Double","value":2.0
          {"v":2.5,"v__type":"Long"} | "Double","value":2.5
          {"v":40000,"v__type":"Short"} | "Integer","value":40000
          {"v":{"a":1},"v__type":"File"} | "Json","value":"{\\"a\\":1}"
          {"v":{"a":1},"v__type":"{/k*=java.lang.Long}"} | "Json","value":"{\\"a\\":1}"
          {"v":{"@class":"x.Y","a":1.5,"@types":"/k#=2"},"v__type":"x.Y"} | "Object","value":{"a":1.5}
          {"v":1.5,"v__type":"{#=2}java.math.BigDecimal"} | "Object","value":1.5
          {"v":"soon","v__type":"Date"} | "String","value":"soon"
          {"v":"[masked]","v__type":"x.Y"} | "String","value":"[masked]"
          {"v":{"@class":"x.Y","a":{"@class":"x.Z"}},"v__type":"x.Y"} | "Object","value":{"a":{}}
          {"v":{"a":",","@class":"x.Y"},"v__type":"x.Y"} | "Object","value":{"a":","}
          """)
  void shouldUseAStoredTypeOnlyWhileTheValueFits(String stored, String typed) {
    byte[] all = writer(JsonObject.parse(stored.getBytes(UTF_8)), true).all();

    assertEquals(1, JsonObject.parse(all).size());
    assertEquals(
        "{\"v\":{\"type\":" + typed, new String(all, UTF_8).replaceFirst(",\"valueInfo.*", ""));
  }

  @Test
  void shouldStoreAndReadTypesAsTheImportAndTheStarterDo() throws IOException {
    var json = new ObjectMapper();
    var examples = new File("../../clients/converter/src/test/resources/variable-types.json");
    for (JsonNode example : json.readTree(examples)) {
      JsonNode typed = example.get("typed");
      var stored = JsonObject.parse(example.get("stored").toString().getBytes(UTF_8));

      assertEquals(example.get("stored"), json.readTree(read(typed.toString()).text()));
      assertEquals(typed, json.readTree(writer(stored, false).one("v")));
    }
  }

  @Test
  void shouldReturnAnObjectThatIsSerializedAsXmlUnchanged() {
    String typed =
        """
        {"type":"Object","value":"<order id=\\"1\\"/>","valueInfo":{"objectTypeName":"x.Order","serializationDataFormat":"application/xml"}}""";

    assertEquals(typed, new String(writer(read(typed), false).one("v"), UTF_8));
  }

  @Test
  void shouldStoreAFileAsTheStarterDoesAndReturnItsContentSeparately() {
    JsonObject stored =
        read(
            """
            {"type":"file","value":"aGk=\\n","valueInfo":{"filename":"a.txt","mimetype":"text/plain","encoding":"UTF-8"}}""");

    Response download = writer(stored, false).download("v");

    assertEquals(
        """
        {"v":{"fileName":"a.txt","contentType":"text/plain; charset=UTF-8","content":"aGk="},"v__type":"File"}""",
        stored.toString());
    assertEquals(
        """
        {"type":"File","value":null,"valueInfo":{"filename":"a.txt","mimeType":"text/plain","encoding":"UTF-8"}}""",
        new String(writer(stored, false).one("v"), UTF_8));
    assertEquals("hi", new String(download.body(), UTF_8));
    assertEquals("text/plain; charset=UTF-8", download.contentType());
  }

  @Test
  void shouldKeepAFilesNameAndTypeFromChangingTheHeaders() {
    Response download =
        StoredFiles.download(new StoredFile("ü\"\r\n.html", "text/html;\r\nx: y", "", ""));

    assertEquals("application/octet-stream", download.contentType());
    assertEquals(
        "attachment; filename*=UTF-8''%C3%BC%22%0D%0A.html",
        download.headers().get("content-disposition"));
    assertEquals("nosniff", download.headers().get("x-content-type-options"));
  }

  @Test
  @Tag("slow")
  void shouldRejectOrPreserveAnyValue() {
    List<String> types =
        List.of("String,Boolean,Short,Long,Double,Date,Bytes,Json,Object".split(",", -1));
    List<String> pieces =
        List.of(
            "1 0 - . e 999 { } [ ] \" : , \\ true null AQI= ü 2026-01-02T03:04:05 +0100 Z"
                .split(" ", -1));
    long seed = Seeds.first();
    var random = new SplittableRandom(seed);
    for (int i = 0; i < 5_000; i++) {
      // given
      var text = new StringBuilder();
      for (int n = random.nextInt(5); n > 0; n--)
        text.append(pieces.get(random.nextInt(pieces.size())));
      String typed =
          "{\"type\":\"%s\",\"value\":%s}"
              .formatted(
                  types.get(random.nextInt(types.size())),
                  new String(Json.quote(text.toString()), UTF_8));

      // when
      JsonObject stored;
      try {
        stored = read(typed);
      } catch (Problem e) {
        assertEquals(400, e.status(), typed);
        continue;
      }
      String written = new String(writer(stored, false).one("v"), UTF_8);
      String again = new String(writer(read(written), false).one("v"), UTF_8);

      // then
      assertEquals(written, again, typed + " with seed " + seed);
    }
  }

  private static TypedValueWriter writer(JsonObject variables, boolean deserializes) {
    return new TypedValueWriter(TypedValueWriter.byName(variables), deserializes);
  }

  private static JsonObject read(String typed) {
    String body = "{\"variables\":{\"v\":%s}}".formatted(typed);
    return TypedValueReader.variables(
        JsonBody.parse(body.getBytes(UTF_8)), "variables", MaskGuard.NONE);
  }
}
