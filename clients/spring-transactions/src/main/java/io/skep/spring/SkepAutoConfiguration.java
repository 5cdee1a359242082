package io.skep.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.client.SkepClient;
import io.skep.spring.transaction.Inbox;
import io.skep.spring.transaction.Outbox;
import io.skep.spring.transaction.OutboxSettings;
import io.skep.spring.worker.TransactionalWorkers;
import java.time.Clock;
import javax.sql.DataSource;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.transaction.PlatformTransactionManager;

/// Provides the client, the outbox and the inbox, on the application's primary `DataSource`.
@AutoConfiguration
public class SkepAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean
  SkepClient skepClient(Environment environment) {
    return new SkepClient(new ClientProperties(Binder.get(environment)).read());
  }

  @Bean
  InstanceIds skepInstanceIds(SkepClient client) {
    return new InstanceIds(client);
  }

  @Bean
  @ConditionalOnMissingBean
  @DependsOnDatabaseInitialization
  Outbox skepOutbox(
      SkepClient client,
      InstanceIds ids,
      ObjectProvider<DataSource> dataSources,
      Environment environment,
      ApplicationEventPublisher events) {
    OutboxSettings settings =
        Binder.get(environment).bindOrCreate("skep.transactions", OutboxSettings.class);
    DataSource dataSource = settings.enabled() ? dataSources.getIfAvailable() : null;
    if (settings.enabled() && dataSource == null)
      LogFactory.getLog(Outbox.class)
          .info("The application has no DataSource, so commands to Skep are sent at once");
    return new Outbox(client, ids, dataSource, settings, Clock.systemUTC(), events::publishEvent);
  }

  @Bean
  @ConditionalOnMissingBean
  Inbox skepInbox(Outbox outbox, ObjectProvider<PlatformTransactionManager> transactions) {
    return new Inbox(outbox, transactions.getIfAvailable());
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "io.camunda.client.jobhandling.JobWorkerManager")
  static class Workers {
    @Bean
    static BeanPostProcessor skepTransactionalWorkers(BeanFactory beans) {
      return new BeanPostProcessor() {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
          return TransactionalWorkers.replace(bean, beans);
        }
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
  static class Metrics {
    /// Looks the outbox up late, because a `DataSource` can itself depend on the registry.
    @Bean
    MeterBinder skepOutboxMetrics(ObjectProvider<Outbox> outbox) {
      return registry -> {
        Gauge.builder("skep.outbox.pending", () -> outbox.getObject().pendingCount())
            .description("Committed commands that wait to be sent")
            .register(registry);
        Gauge.builder("skep.outbox.rejected", () -> outbox.getObject().rejectedCount())
            .description("Commands that were rejected or are in doubt")
            .register(registry);
        Gauge.builder("skep.outbox.age", () -> outbox.getObject().oldestPendingAgeMs() / 1000.0)
            .description("The age of the oldest command that waits to be sent")
            .baseUnit("seconds")
            .register(registry);
      };
    }
  }
}
