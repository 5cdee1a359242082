package io.skep.camunda7;

import io.skep.spring.SkepAutoConfiguration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/// Excludes the auto-configurations of the embedded engine, its REST API and its web applications.
/// If the embedded engine is to run, excludes the outbox instead, unless the application enables
/// it. Also stops the startup on a version of Spring Boot that the starter cannot run on.
public final class EmbeddedEngineFilter implements AutoConfigurationImportFilter, EnvironmentAware {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedEngineFilter.class);

  private boolean isEnabled = true;
  private boolean wantsOutbox;

  @Override
  public void setEnvironment(Environment environment) {
    isEnabled = environment.getProperty(Camunda7Properties.ENABLED, Boolean.class, true);
    wantsOutbox = environment.getProperty("skep.transactions.enabled", Boolean.class, false);
    if (isEnabled) requireSupported(SpringBootVersion.getVersion());
  }

  /// Spring Boot calls this filter before it loads any class that needs version 3.
  ///
  /// @param bootVersion null if a repackaged application does not have it
  static void requireSupported(@Nullable String bootVersion) {
    if (bootVersion != null && bootVersion.matches("[12]\\..*"))
      throw new IllegalStateException(
          "Expected Spring Boot 3 or 4 for Skep's starter, but the application uses %s. Upgrade to Spring Boot 3 and Camunda 7.20 or newer first. Until then, set %s=false to run the embedded engine"
              .formatted(bootVersion, Camunda7Properties.ENABLED));
  }

  @Override
  public boolean[] match(@Nullable String[] classNames, AutoConfigurationMetadata metadata) {
    boolean[] isKept = new boolean[classNames.length];
    for (int i = 0; i < isKept.length; i++) isKept[i] = !isExcluded(classNames[i]);
    if (isEnabled && Arrays.stream(classNames).anyMatch(EmbeddedEngineFilter::servesHttp))
      LOG.warn(
          "The application no longer serves the engine's REST API and web applications. Use the cluster's /engine-rest and console, and remove their starters");
    return isKept;
  }

  static boolean servesHttp(@Nullable String name) {
    return name != null
        && isEngineStarterClass(name)
        && name.matches(".*\\.starter\\.(rest|webapp)\\..*");
  }

  private boolean isExcluded(@Nullable String name) {
    if (isEnabled) return isEngineStarterClass(name);
    return !wantsOutbox && SkepAutoConfiguration.class.getName().equals(name);
  }

  private static boolean isEngineStarterClass(@Nullable String name) {
    return name != null
        && name.matches("org\\.(camunda|operaton|cibseven)\\.bpm\\.spring\\.boot\\.starter\\..*");
  }
}
