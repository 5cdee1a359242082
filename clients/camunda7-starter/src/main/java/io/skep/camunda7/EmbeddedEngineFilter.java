package io.skep.camunda7;

import io.skep.spring.SkepAutoConfiguration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/// Excludes the auto-configurations of the embedded engine, its REST API and its web applications.
/// If the embedded engine is to run, excludes the outbox instead, unless the application enables
/// it.
public final class EmbeddedEngineFilter implements AutoConfigurationImportFilter, EnvironmentAware {
  private boolean isEnabled = true;
  private boolean wantsOutbox;

  @Override
  public void setEnvironment(Environment environment) {
    isEnabled = environment.getProperty(Camunda7Properties.ENABLED, Boolean.class, true);
    wantsOutbox = environment.getProperty("skep.transactions.enabled", Boolean.class, false);
  }

  @Override
  public boolean[] match(@Nullable String[] classNames, AutoConfigurationMetadata metadata) {
    boolean[] isKept = new boolean[classNames.length];
    for (int i = 0; i < isKept.length; i++) isKept[i] = !isExcluded(classNames[i]);
    return isKept;
  }

  private boolean isExcluded(@Nullable String name) {
    if (isEnabled) return isEngineStarterClass(name);
    return !wantsOutbox && SkepAutoConfiguration.class.getName().equals(name);
  }

  private static boolean isEngineStarterClass(@Nullable String name) {
    return name != null
        && name.matches("org\\.(camunda|operaton)\\.bpm\\.spring\\.boot\\.starter\\..*");
  }
}
