package io.skep.spring.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.spring.TestDatabase;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.client.SkepClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/// The Java examples of the manual run as printed, in an application on a real broker.
@Tag("slow")
class ManualIT {
  private static final Await AWAIT = Await.within(Duration.ofMinutes(2)).every(100);
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
          xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
        <process id="order" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="flow" sourceRef="start" targetRef="charge"/>
          <serviceTask id="charge">
            <extensionElements>
              <zeebe:taskDefinition type="charge"/>
              <zeebe:ioMapping><zeebe:input source="=string(amount)" target="orderNumber"/></zeebe:ioMapping>
            </extensionElements>
          </serviceTask>
        </process>
      </definitions>
      """;
  private static final String SOURCE =
      """
      package io.skep.spring.transaction;

      import io.camunda.client.annotation.*;
      import io.skep.spring.transaction.ManualIT.*;
      import java.util.Map;
      import org.springframework.beans.factory.annotation.Autowired;
      import org.springframework.transaction.annotation.Transactional;

      public class PrintedShop extends Shop {
        FRAGMENTS
      }
      """;

  static final class Order {
    private final String number;
    private String processId = "";

    Order(String number) {
      this.number = number;
    }

    String number() {
      return number;
    }

    int amount() {
      return 40;
    }

    void setProcessId(String processId) {
      this.processId = processId;
    }
  }

  record Payment(String orderNumber) {}

  interface Repository<T> {
    void save(T entity);
  }

  /// What the examples expect of the class around them.
  abstract static class Shop {
    @Autowired JdbcTemplate jdbc;
    final Repository<Order> orders = order -> insert(order.number());
    final Repository<Payment> payments = payment -> insert("paid " + payment.orderNumber());

    public abstract void place(Order order);

    private void insert(String name) {
      jdbc.update("insert into orders values (?)", name);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration(exclude = HibernateJpaAutoConfiguration.class)
  static class Application {
    @Bean
    DataSource dataSource() {
      return TestDatabase.create();
    }
  }

  @Test
  void shouldStartAndChargeOnlyTheOrderThatWasSaved(@TempDir Path folder) throws Exception {
    try (var broker = new ProcessCluster(ClusterSpec.in(folder).inMemory()).start();
        var application =
            new SpringApplicationBuilder(Application.class, compileShop(folder))
                .run(
                    "--skep.client.request-timeout=1m",
                    "--camunda.client.mode=self-managed",
                    "--camunda.client.worker.defaults.request-timeout=1s",
                    "--camunda.client.rest-address=http://localhost:" + broker.restPort(0),
                    "--camunda.client.grpc-address=http://localhost:" + broker.grpcPort(0))) {
      // given
      SkepClient client = application.getBean(SkepClient.class);
      client.deploy(Map.of("order.bpmn", MODEL.getBytes(UTF_8)));
      Shop shop = application.getBean(Shop.class);
      var order = new Order("A-1");

      // when
      assertThrows(DataAccessException.class, () -> shop.place(new Order("too long".repeat(20))));
      shop.place(order);
      AWAIT.until(
          "the end", () -> client.count("process-instances", Map.of("state", "COMPLETED")) > 0);
      AWAIT.until("an empty outbox", () -> application.getBean(Outbox.class).pendingCount() == 0);

      // then
      long key = application.getBean(InstanceIds.class).keyOf(order.processId).orElseThrow();
      assertEquals("A-1", client.get("/v2/process-instances/" + key).path("businessId").asText());
      assertEquals(1, client.count("process-instances", Map.of()));
      assertEquals(1, client.count("variables", Map.of("name", "paid", "value", "true")));
      assertEquals(
          List.of("A-1", "paid 40"),
          application
              .getBean(JdbcTemplate.class)
              .queryForList("select name from orders order by name", String.class));
    }
  }

  private static Class<?> compileShop(Path folder) throws IOException, IllegalAccessException {
    String text = SOURCE.replace("FRAGMENTS", String.join("", ManualTest.blocks("java")));
    Path source = Files.writeString(folder.resolve("PrintedShop.java"), text);
    var errors = new ByteArrayOutputStream();
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, "-proc:none", "-parameters", source.toString());
    assertEquals(0, code, errors.toString(UTF_8));
    return MethodHandles.lookup()
        .defineClass(Files.readAllBytes(folder.resolve("PrintedShop.class")));
  }
}
