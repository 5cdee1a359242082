package io.skep.bootstrap;

import dagger.Binds;
import dagger.Module;
import dagger.Provides;
import dagger.multibindings.IntoSet;
import io.skep.http.Mount;
import io.skep.port.in.DeploymentWarnings;
import io.skep.port.in.RuleWarnings;
import io.skep.port.in.query.Webhooks;
import jakarta.inject.Provider;

/// Binds what the APIs know of connectors.
@Module
interface InboundModule {
  @Binds
  Webhooks webhooks(InboundConnectors connectors);

  /// The warnings that are also logged, for all APIs.
  @Provides
  static DeploymentWarnings warnings(InboundConnectors connectors, Provider<RuleWarnings> rules) {
    return new LoggedReleaseNotices().and(connectors).and(new LoggedRuleWarnings(rules));
  }

  @Provides
  @IntoSet
  static Mount mount(InboundConnectors connectors) {
    return new Mount(Webhooks.PATH, connectors);
  }
}
