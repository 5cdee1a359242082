package io.skep.bootstrap;

import dagger.Binds;
import dagger.Module;
import dagger.Provides;
import dagger.multibindings.IntoSet;
import io.skep.http.Mount;
import io.skep.port.in.DeploymentWarnings;
import io.skep.port.in.query.Webhooks;

/// Binds what the APIs know of connectors.
@Module
interface InboundModule {
  @Binds
  Webhooks webhooks(InboundConnectors connectors);

  @Binds
  DeploymentWarnings warnings(InboundConnectors connectors);

  @Provides
  @IntoSet
  static Mount mount(InboundConnectors connectors) {
    return new Mount(Webhooks.PATH, connectors);
  }
}
