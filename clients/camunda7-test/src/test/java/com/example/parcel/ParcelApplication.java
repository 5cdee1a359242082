package com.example.parcel;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/// An application that is written against Camunda 7 and knows nothing of Skep.
@SpringBootConfiguration
@EnableAutoConfiguration
public class ParcelApplication {

  public static class Parcels {
    public final List<String> notes = new CopyOnWriteArrayList<>();
    public final CountDownLatch gate = new CountDownLatch(1);
    private final JdbcTemplate jdbc;

    Parcels(JdbcTemplate jdbc) {
      this.jdbc = jdbc;
    }

    /// Slow enough that a call which does not wait returns before the note.
    public void note(String text) throws InterruptedException {
      Thread.sleep(100);
      notes.add(text);
    }

    public void startInvoice(DelegateExecution execution) {
      execution.getProcessEngineServices().getRuntimeService().startProcessInstanceByKey("invoice");
    }

    public void fail() {
      notes.add("failed");
      throw new IllegalStateException("The scale is broken");
    }

    public void block() throws InterruptedException {
      gate.await();
    }

    public List<String> productionOutbox() {
      return jdbc.queryForList("select command_id from skep_outbox", String.class);
    }
  }

  @Bean
  Parcels parcels(JdbcTemplate jdbc) {
    return new Parcels(jdbc);
  }
}
