package io.skep.gateway.savedview;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.SavedViewStore;

/// Binds the port for saved views. Needs the ports CommandGateway, Membership and Access.
@Module
public interface SavedViewsModule {
  @Binds
  SavedViewStore savedViews(SavedViewsUseCase useCase);
}
