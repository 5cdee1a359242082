package io.skep.gateway.instance;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.InstanceNotes;
import io.skep.port.in.Restarts;
import io.skep.port.in.query.DelegateWaits;
import io.skep.port.in.query.InstanceTrees;
import io.skep.port.in.query.MessageDeliveries;
import io.skep.port.in.query.MessageDiagnoses;
import io.skep.port.in.query.PendingSteps;

/// Binds the ports for process instances.
@Module
public interface InstancesModule {
  @Binds
  Restarts restarts(RestartsUseCase useCase);

  @Binds
  InstanceTrees trees(InstanceTreesUseCase useCase);

  @Binds
  MessageDeliveries messageDeliveries(MessageDeliveriesUseCase useCase);

  @Binds
  DelegateWaits delegateWaits(DelegateWaitsUseCase useCase);

  @Binds
  PendingSteps pendingSteps(PendingStepsUseCase useCase);

  @Binds
  MessageDiagnoses messageDiagnoses(MessageDiagnosesUseCase useCase);

  @Binds
  InstanceNotes instanceNotes(InstanceNotesUseCase useCase);
}
