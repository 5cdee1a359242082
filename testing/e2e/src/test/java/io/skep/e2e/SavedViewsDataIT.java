package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every later version opens saved views, both in a snapshot and in the log after it.
@Tag("slow")
@Tag("storage")
class SavedViewsDataIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  private static final String VIEWS = "/v2/saved-views";

  @TempDir Path directory;

  /// The archive has the directory `data` that the next test leaves with `-Dkeep=DIRECTORY`.
  @Test
  void shouldOpenTheViewsOfLogic17() throws IOException {
    PackedData.resource("/saved-views-of-logic-17.zip", directory.resolve("data"));
    expect(directory);
  }

  @Test
  void shouldKeepViewsWhenTheBrokerIsKilled() throws IOException {
    // given
    String kept = System.getProperty("keep");
    Path home = kept == null ? directory : Files.createDirectories(Path.of(kept));

    // when
    try (var skep =
        SkepProcess.broker(home).with("ZEEBE_BROKER_DATA_SNAPSHOTPERIOD", "1m").start()) {
      var api = new RestApi(skep.ports.rest());
      create(
          api,
          "{'name':'Day','path':'dashboard','visibility':'GROUPS','groupIds':['sales'],'charts':[{'title':'Größe','type':'heat','query':'process=a'}]}");
      String changed = create(api, "{'name':'Old','path':'tasks'}");
      String deleted = create(api, "{'name':'Deleted','path':'tasks'}");
      if (kept != null) PackedData.awaitSnapshot(home);
      api.send("PUT", changed, json("{'version':1,'name':'New','path':'tasks','query':'who=mine'}"))
          .json();
      assertEquals(204, api.send("DELETE", deleted + "?version=1", "").status());
      create(api, "{'name':'Last','path':'timers','visibility':'TENANT'}");
      skep.kill();
    }

    // then
    if (kept == null) expect(home);
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  /// Returns the path of the new view.
  private static String create(RestApi api, String body) {
    return VIEWS + "/" + patiently(() -> api.post(VIEWS, json(body))).get("savedViewKey").asText();
  }

  private static void expect(Path home) {
    try (var skep = SkepProcess.broker(home).start()) {
      JsonNode views = patiently(() -> new RestApi(skep.ports.rest()).get(VIEWS).json());
      assertEquals(List.of("Day", "New", "Last"), views.findValuesAsText("name"));
      assertEquals(List.of("1", "2", "1"), views.findValuesAsText("version"));
      assertEquals(List.of("GROUPS", "PRIVATE", "TENANT"), views.findValuesAsText("visibility"));
      assertEquals(
          json("[{'title':'Größe','type':'heat','query':'process=a'}]"),
          views.at("/items/0/charts").toString());
      assertEquals("who=mine", views.at("/items/1/query").asText());
    }
  }
}
