package io.skep.camunda7;

import io.skep.camunda7.api.EngineApi;
import java.util.Arrays;
import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;

/// Provides [FormerEndpoints] in a servlet application.
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
class FormerEndpointsConfiguration {
  private static final String JERSEY = "org.glassfish.jersey.server.ResourceConfig";

  @Bean
  ServletRegistrationBean<?> skepFormerEndpoints(EngineBeans engine, ApplicationContext context) {
    EngineApi api = engine.api();
    List<String> configurations =
        ImportCandidates.load(AutoConfiguration.class, api.loader()).getCandidates();
    return FormerEndpoints.registration(
        api.vendor(), context.getEnvironment(), configurations, servesJersey(api, context));
  }

  /// The actuator adds a plain `ResourceConfig`, which is at the root unless the path is set.
  private static boolean servesJersey(EngineApi api, ApplicationContext context) {
    if (!ClassUtils.isPresent(JERSEY, api.loader())) return false;
    Class<?> plain = ClassUtils.resolveClassName(JERSEY, api.loader());
    boolean hasPath = context.getEnvironment().containsProperty(FormerEndpoints.JERSEY_PATH);
    return Arrays.stream(context.getBeanNamesForType(plain, true, false))
        .anyMatch(name -> hasPath || !plain.equals(context.getType(name)));
  }
}
