package io.skep.camunda7.test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/// The properties under `skep.camunda7.test`.
///
/// @param timeout how long a call waits for jobs; positive
/// @param javaHome a Java 25 or newer for the broker; searched for if null
/// @param classPath of the broker's process; the jar of `skep-test` if null
/// @param multiTenancy whether the broker accepts other tenants than the default, which requires
///   credentials; if null, whether the application has a tenant
/// @param broker further configuration of the broker, by key
/// @param ignoredPlugins the bean names of engine plugins that the tests do not need
record TestProperties(
    @DefaultValue("30s") Duration timeout,
    @Nullable String javaHome,
    @Nullable String classPath,
    @Nullable Boolean multiTenancy,
    @DefaultValue Map<String, String> broker,
    @DefaultValue List<String> ignoredPlugins) {

  static final String PREFIX = "skep.camunda7.test";

  TestProperties {
    if (timeout.toMillis() <= 0)
      throw new IllegalArgumentException(
          "Expected a positive %s.timeout, but it is %s".formatted(PREFIX, timeout));
  }

  static TestProperties of(Environment environment) {
    return Binder.get(environment).bindOrCreate(PREFIX, TestProperties.class);
  }
}
