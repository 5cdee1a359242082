package io.skep.partition.resources;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.DiskRoom;

/// Binds the check of the data disk.
@Module
public interface DiskModule {
  @Binds
  DiskWatch diskWatch(DiskRoomUseCase useCase);

  @Binds
  DiskRoom diskRoom(DiskRoomUseCase useCase);
}
