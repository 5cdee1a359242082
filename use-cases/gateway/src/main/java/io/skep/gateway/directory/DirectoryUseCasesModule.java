package io.skep.gateway.directory;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.directory.DirectoryChanges;
import io.skep.port.in.directory.DirectoryReads;
import io.skep.port.in.directory.Explanations;
import io.skep.port.in.directory.UserNames;

/// Binds the ports that read and change identity data (users, groups, roles, authorizations) and
/// explain permissions. Needs [io.skep.gateway.GatewayUseCasesModule],
/// [io.skep.port.in.directory.DirectorySettings] and the ports Access and PasswordHasher.
@Module
public interface DirectoryUseCasesModule {
  @Binds
  UserNames userNames(UserNamesUseCase useCase);

  @Binds
  DirectoryReads reads(DirectoryReadsUseCase useCase);

  @Binds
  DirectoryChanges changes(DirectoryChangesUseCase useCase);

  @Binds
  Explanations explanations(ExplanationsUseCase useCase);
}
