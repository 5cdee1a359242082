package io.skep.camunda7.test;

import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.Camunda7AutoConfiguration;
import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.SendInterceptor;
import io.skep.camunda7.api.ServedJobs;
import io.skep.camunda7.deployment.ApplicationModels;
import io.skep.camunda7.jobs.JobExecutor;
import io.skep.camunda7.services.Cluster;
import io.skep.spring.client.SkepClient;
import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Receipt;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/// Gives each test context with the starter its own broker, unless `skep.camunda7.test.enabled` is
/// false.
@AutoConfiguration(after = Camunda7AutoConfiguration.class)
@ConditionalOnProperty(name = TestProperties.PREFIX + ".enabled", matchIfMissing = true)
@ConditionalOnBean({TestContexts.Marker.class, ApplicationModels.class})
public class Camunda7TestAutoConfiguration {
  private static final String WAIT_FOR_STEPS = "skep.camunda7.wait-for-steps";

  @Bean
  static TestBroker skepTestBroker(ApplicationContext context) {
    return new TestBroker((ConfigurableEnvironment) context.getEnvironment());
  }

  @Bean
  static PrivateTables skepPrivateTables() {
    return new PrivateTables();
  }

  /// A post-processor, so that it precedes the calls of other beans' initialization.
  @Bean
  static BeanPostProcessor skepSendInterception(BeanFactory beans) {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Cluster cluster) cluster.intercept(new LateCalls(beans));
        return bean;
      }
    };
  }

  /// Looks the calls up late, because they need the cluster that they intercept.
  private record LateCalls(BeanFactory beans) implements SendInterceptor {
    @Override
    public Receipt send(Command command, Supplier<Receipt> send) {
      return beans.getBean(WaitingCalls.class).send(command, send);
    }

    @Override
    public void beforeRead(
        String call, boolean ignoresFailures, @Nullable Supplier<List<ProcessInstance>> named) {
      beans.getBean(WaitingCalls.class).beforeRead(call, ignoresFailures, named);
    }
  }

  @Bean(initMethod = "start")
  EngineClock skepEngineClock(EngineApi api, SkepClient client) {
    return new EngineClock(api, client);
  }

  @Bean
  static PluginCheck skepPluginCheck(ApplicationContext context) {
    return new PluginCheck(
        TestProperties.of(context.getEnvironment()).ignoredPlugins(),
        Objects.requireNonNull(context.getClassLoader()));
  }

  @Bean
  HeldTimers skepHeldTimers(EngineApi api, SkepClient client, Environment environment) {
    return new HeldTimers(client, !JobExecutor.isEnabled(environment, api.vendor()));
  }

  @Bean
  TestJobs skepTestJobs(
      BeanFactory beans, HeldTimers timers, EngineApi api, Environment environment) {
    return new TestJobs(beans, timers, !JobExecutor.isEnabled(environment, api.vendor()));
  }

  @Bean
  Rollbacks skepRollbacks(Cluster cluster) {
    return new Rollbacks(cluster);
  }

  @Bean
  WaitingCalls skepWaitingCalls(
      Cluster cluster,
      SkepClient client,
      ObjectProvider<ServedJobs> served,
      PrivateTables tables,
      EngineClock clock,
      HeldTimers timers,
      Rollbacks rollbacks,
      Environment environment) {
    if (!Binder.get(environment).bind(WAIT_FOR_STEPS, Boolean.class).isBound())
      LoggerFactory.getLogger(WaitingCalls.class)
          .warn(
              "Calls do not throw the failures of delegates and expressions, in tests as in production. For Camunda 7's behavior, set {}=true in the application's own configuration",
              WAIT_FOR_STEPS);
    var work = new OpenWork(client, served::getObject, tables, clock);
    return new WaitingCalls(
        cluster, work, clock, timers, rollbacks, TestProperties.of(environment).timeout());
  }

  @Bean
  TestEngine skepTestEngine(
      TestBroker broker,
      PrivateTables tables,
      EngineClock clock,
      WaitingCalls calls,
      HeldTimers timers,
      Rollbacks rollbacks) {
    return new TestEngine(broker, tables, clock, calls, timers, rollbacks);
  }

  @Bean
  Phases skepTestPhases(ApplicationContext context) {
    return new Phases(context);
  }

  /// Follows the start and end of the context, ahead of the application's listeners. It looks beans
  /// up late, because Spring creates a listener at the first event.
  static final class Phases implements ApplicationListener<ApplicationEvent>, Ordered {
    private final ApplicationContext context;

    Phases(ApplicationContext context) {
      this.context = context;
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
      if (event instanceof ApplicationReadyEvent ready
          && context.equals(ready.getApplicationContext()))
        context.getBean(TestBroker.class).keepDeployments();
      // The events of child contexts arrive here too.
      if (!context.equals(event.getSource())) return;
      if (event instanceof ContextRefreshedEvent) {
        context.getBean(TestBroker.class).keepDeployments();
        context.getBean(WaitingCalls.class).activate();
      }
      if (event instanceof ContextClosedEvent) context.getBean(WaitingCalls.class).deactivate();
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }
  }
}
