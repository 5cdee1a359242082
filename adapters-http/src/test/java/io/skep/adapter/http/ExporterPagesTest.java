package io.skep.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ExporterPagesTest {
  private final MonitoringFixture fixture = new MonitoringFixture();

  @AfterEach
  void stop() {
    fixture.close();
  }

  @Test
  void shouldListExporters() throws Exception {
    // given
    assertEquals(204, fixture.send("POST", "/actuator/exporters/kafka/disable").statusCode());

    // when
    String list = fixture.send("GET", "/actuator/exporters").body();

    // then
    assertEquals("[{\"exporterId\":\"kafka\",\"status\":\"DISABLED\"}]", list);
  }

  @Test
  void shouldPassOnWhatOperatorsWant() throws Exception {
    // when
    for (String path :
        List.of(
            "exporters/kafka/disable",
            "exporters/kafka/enable",
            "exporting/pause",
            "exporting/pause?soft=true",
            "exporting/resume"))
      assertEquals(204, fixture.send("POST", "/actuator/" + path).statusCode(), path);

    // then
    assertEquals(
        List.of("disable kafka", "enable kafka", "pause", "pause softly", "resume"),
        fixture.exporting.asked);
  }

  @Test
  void shouldSayWhatIsInTheWay() throws Exception {
    // given
    fixture.exporting.obstacle = "partition 2 has no leader";

    // when
    var response = fixture.send("POST", "/actuator/exporting/pause");

    // then
    assertEquals(503, response.statusCode());
    assertTrue(response.body().contains("partition 2 has no leader"), response.body());
  }

  @Test
  void shouldNameTheExportersThatThereAre() throws Exception {
    // when
    var response = fixture.send("POST", "/actuator/exporters/elastic/disable");

    // then
    assertEquals(404, response.statusCode());
    assertTrue(response.body().contains("kafka"), response.body());
  }

  @Test
  void shouldNotTakeOrdersFromPagesOfOtherSites() throws Exception {
    // when
    String answer =
        fixture.converse(
            """
            POST /actuator/exporting/pause HTTP/1.0\r
            Host: localhost:9600\r
            Origin: https://elsewhere.example\r
            Sec-Fetch-Site: cross-site\r
            \r
            """);

    // then
    assertTrue(answer.startsWith("HTTP/1.1 403 "), answer);
    assertEquals(List.of(), fixture.exporting.asked);
  }

  @Test
  void shouldReportAFailingExporterAndStayHealthy() throws Exception {
    // given
    fixture.exporting.problem = "partition 1: the other side is away";

    // when
    var response = fixture.send("GET", "/health");

    // then
    assertEquals(200, response.statusCode());
    assertTrue(response.body().contains("kafka: partition 1: the other side is away"));
  }
}
