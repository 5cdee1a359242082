package io.skep.gateway.access;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.directory.DirectoryCopy;

/// Binds the copy of the directory. Needs CopySettings, PasswordHasher, CommandGateway, Scheduler,
/// Clock, HeapMemory and OperatorLog.
@Module
public interface DirectoryCopyModule {
  @Binds
  DirectoryCopy copy(DirectoryCopyUseCase useCase);
}
