package io.skep.camunda7;

import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.EngineService;
import io.skep.camunda7.decision.DecisionCalls;
import io.skep.camunda7.deployment.ApplicationModels;
import io.skep.camunda7.deployment.RuntimeDeployer;
import io.skep.camunda7.externaltask.ExternalTaskCalls;
import io.skep.camunda7.form.FormCalls;
import io.skep.camunda7.history.HistoryCalls;
import io.skep.camunda7.identity.AuthenticatedUser;
import io.skep.camunda7.identity.Directory;
import io.skep.camunda7.identity.IdentityCalls;
import io.skep.camunda7.repository.Definitions;
import io.skep.camunda7.repository.RepositoryCalls;
import io.skep.camunda7.services.Cluster;
import io.skep.camunda7.services.UserGroups;
import io.skep.spring.client.SkepClient;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/// Provides the history, repository, form, identity, decision and external task services.
@Configuration(proxyBeanMethods = false)
class FurtherServicesConfiguration {

  @Bean
  Definitions skepDefinitions(Cluster cluster, SkepClient client, ApplicationModels models) {
    return new Definitions(cluster, client, models.originals());
  }

  @Bean
  EngineService skepHistoryCalls(Definitions definitions) {
    return new EngineService("engine.HistoryService", new HistoryCalls(definitions));
  }

  @Bean
  EngineService skepRepositoryCalls(Definitions definitions, RuntimeDeployer deployer) {
    return new EngineService(
        "engine.RepositoryService", new RepositoryCalls(definitions, deployer));
  }

  @Bean
  EngineService skepFormCalls(Definitions definitions, ApplicationContext context) {
    return new EngineService("engine.FormService", new FormCalls(definitions, context));
  }

  @Bean
  EngineService skepDecisionCalls(Definitions definitions) {
    return new EngineService("engine.DecisionService", new DecisionCalls(definitions));
  }

  @Bean
  EngineService skepExternalTaskCalls(Definitions definitions) {
    return new EngineService("engine.ExternalTaskService", new ExternalTaskCalls(definitions));
  }

  /// Takes the deployer, which finds the models of earlier deployments, for their initiators.
  @Bean
  AuthenticatedUser skepAuthenticatedUser(
      RuntimeDeployer deployer, ObjectProvider<Definitions> definitions) {
    return new AuthenticatedUser(deployer.models(), definitions);
  }

  /// Not lazy, because creating tables could commit the transaction of the first caller.
  @Bean
  @Lazy(false)
  @DependsOnDatabaseInitialization
  Directory skepDirectory(ApplicationContext context, EngineApi api) {
    return Directory.open(context, api);
  }

  @Bean
  EngineService skepIdentityCalls(
      Cluster cluster, Directory directory, AuthenticatedUser user, Environment environment) {
    var calls = new IdentityCalls(cluster, directory, user);
    calls.createAdminUser(environment);
    return new EngineService("engine.IdentityService", calls);
  }

  @Bean
  @ConditionalOnMissingBean
  UserGroups skepUserGroups(Directory directory) {
    return directory::groupsOf;
  }
}
