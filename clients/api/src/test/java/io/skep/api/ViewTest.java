package io.skep.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.InstanceImport;
import io.skep.api.model.Job;
import io.skep.api.model.JobPage;
import io.skep.api.model.Layout;
import io.skep.api.model.RetryPolicy;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The templates give each kind of property the type and the default that [View] describes.
class ViewTest {
  private static JsonNode json(String text) throws IOException {
    return Json.MAPPER.readTree(text.replace('\'', '"'));
  }

  @Test
  void shouldReadTypedFieldsAndKeepUnknownOnes() throws IOException {
    JsonNode item =
        json("{'state':'NEW_STATE','retries':3,'isDenied':true,'customHeaders':{'a':'b'},'new':1}");
    var page = Json.object();
    page.putArray("items").add(item);

    Job job = new JobPage(page).items().getFirst();

    assertEquals("NEW_STATE", job.state());
    assertEquals(3, job.retries());
    assertTrue(job.hasRetries());
    assertTrue(job.isDenied());
    assertEquals(Map.of("a", "b"), job.customHeaders());
    assertEquals(item, job.json());
    assertEquals(new BigDecimal("1.50"), new RetryPolicy(json("{'jitter':1.50}")).jitter());
  }

  @Test
  void shouldKeepFreeFormItemsAsJson() throws IOException {
    var request = new InstanceImport(json("{'instances':[{'id':'1'}]}"));

    assertEquals(List.of(json("{'id':'1'}")), request.instances());
  }

  @Test
  void shouldReadAbsentAndNullFieldsAsEmpty() throws IOException {
    var job = new Job(json("{'worker':null,'failures':null}"));

    assertEquals("", job.worker());
    assertFalse(job.hasWorker());
    assertEquals(0, job.retries());
    assertEquals(List.of(), job.failures());
    assertEquals(Map.of(), job.customHeaders());
    assertEquals(List.of(), new Layout(Json.object()).pendingChange().pending());
  }
}
