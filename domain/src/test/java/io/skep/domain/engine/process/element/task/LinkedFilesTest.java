package io.skep.domain.engine.process.element.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.expression.ProcessReader.Document;
import io.skep.domain.expression.StaticText;
import io.skep.domain.json.Json;
import org.junit.jupiter.api.Test;

class LinkedFilesTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldPassLinkedFilesToTheWorkerOnceTheyAreDeployed() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("work")
            .headers("{\"a\":\"b\"}")
            .linked(
                new LinkedFile(StaticText.string("script"), Binding.LATEST, "RPA", "main"),
                new LinkedFile(StaticText.string("ask"), Binding.LATEST, "FORM", ""))
            .end("end"));
    partition.create("order");
    IncidentType before = partition.incident().type();

    // when
    partition.deploy(
        partition.file("a.rpa", new Document(ResourceKind.FILE, "script", "")),
        partition.file("a.form", new Document(ResourceKind.FORM, "ask", "")));
    partition.resolve(partition.incident().key());

    // then
    long script =
        partition
            .state()
            .resources()
            .latest(ResourceKind.FILE, "script", EngineFixture.TENANT)
            .key();
    long form =
        partition.state().resources().latest(ResourceKind.FORM, "ask", EngineFixture.TENANT).key();
    var headers = partition.activate("work").customHeaders();
    assertEquals(IncidentType.RESOURCE_NOT_FOUND, before);
    assertEquals("\"b\"", new String(headers.value(headers.indexOf("a")), UTF_8));
    assertEquals(
        "[{\"resourceKey\":\"%d\",\"resourceType\":\"RPA\",\"linkName\":\"main\"},{\"resourceKey\":\"%d\",\"resourceType\":\"FORM\"}]"
            .formatted(script, form),
        Json.unquote(headers.value(headers.indexOf("linkedResources"))));
  }
}
