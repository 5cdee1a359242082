package io.skep.camunda7;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/// Excludes the auto-configurations of the embedded engine, its REST API and its web applications.
public final class EmbeddedEngineFilter implements AutoConfigurationImportFilter, EnvironmentAware {
  private boolean isEnabled = true;

  @Override
  public void setEnvironment(Environment environment) {
    isEnabled = environment.getProperty(Camunda7Properties.ENABLED, Boolean.class, true);
  }

  @Override
  public boolean[] match(@Nullable String[] classNames, AutoConfigurationMetadata metadata) {
    boolean[] isKept = new boolean[classNames.length];
    for (int i = 0; i < isKept.length; i++)
      isKept[i] = !isEnabled || !isEngineStarterClass(classNames[i]);
    return isKept;
  }

  private static boolean isEngineStarterClass(@Nullable String name) {
    return name != null
        && name.matches("org\\.(camunda|operaton)\\.bpm\\.spring\\.boot\\.starter\\..*");
  }
}
