package io.skep.camunda7;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.spring.SkepAutoConfiguration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class EmbeddedEngineFilterTest {
  private static final String[] ENGINE_OUTBOX_OTHER = {
    "org.camunda.bpm.spring.boot.starter.CamundaBpmAutoConfiguration",
    SkepAutoConfiguration.class.getName(),
    "com.example.Other"
  };

  private static boolean[] keptWith(Map<String, Object> properties) {
    var environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
    var filter = new EmbeddedEngineFilter();
    filter.setEnvironment(environment);
    return filter.match(ENGINE_OUTBOX_OTHER, null);
  }

  @Test
  void shouldExcludeTheEngineByDefault() {
    assertArrayEquals(new boolean[] {false, true, true}, keptWith(Map.of()));
  }

  @Test
  void shouldExcludeTheOutboxIfTheEmbeddedEngineRuns() {
    assertArrayEquals(
        new boolean[] {true, false, true}, keptWith(Map.of("skep.camunda7.enabled", "false")));
  }

  @Test
  void shouldKeepTheOutboxThatTheApplicationEnables() {
    assertArrayEquals(
        new boolean[] {true, true, true},
        keptWith(Map.of("skep.camunda7.enabled", "false", "skep.transactions.enabled", "true")));
  }

  @Test
  void shouldExcludeTheEngineOfEveryVendor() {
    String[] names = {
      "org.operaton.bpm.spring.boot.starter.OperatonBpmAutoConfiguration",
      "org.cibseven.bpm.spring.boot.starter.CamundaBpmAutoConfiguration"
    };

    assertArrayEquals(new boolean[] {false, false}, new EmbeddedEngineFilter().match(names, null));
  }

  @Test
  void shouldSayWhatToDoOnSpringBoot2() {
    EmbeddedEngineFilter.requireSupported("4.1.0");
    var failure =
        assertThrows(
            IllegalStateException.class, () -> EmbeddedEngineFilter.requireSupported("2.7.18"));

    assertTrue(failure.getMessage().contains("uses 2.7.18. Upgrade to Spring Boot 3"));
  }
}
