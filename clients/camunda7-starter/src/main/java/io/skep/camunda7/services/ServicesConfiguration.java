package io.skep.camunda7.services;

import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.EngineService;
import io.skep.camunda7.variables.VariableConverter;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.client.SkepClient;
import io.skep.spring.transaction.Outbox;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Provides the implementations of `RuntimeService` and `TaskService`.
@Configuration(proxyBeanMethods = false)
public class ServicesConfiguration {
  private final Cluster cluster;

  ServicesConfiguration(
      EngineApi api,
      VariableConverter variables,
      SkepClient client,
      InstanceIds ids,
      Outbox outbox) {
    cluster = new Cluster(api, variables, client, ids, outbox);
  }

  @Autowired
  void setStartVariables(ObjectProvider<StartVariables> provider) {
    cluster.startVariables = (given, id, key) -> provider.getObject().addTo(given, id, key);
  }

  @Bean
  Cluster skepCluster() {
    return cluster;
  }

  @Bean
  EngineService skepRuntimeCalls() {
    return new EngineService("engine.RuntimeService", new RuntimeCalls(cluster));
  }

  @Bean
  EngineService skepTaskCalls(ObjectProvider<UserGroups> groups) {
    return new EngineService("engine.TaskService", new TaskCalls(cluster, groups::getIfAvailable));
  }
}
