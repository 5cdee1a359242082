package io.skep.gateway.instance;

import io.skep.domain.expression.ModelDescription;
import io.skep.domain.view.field.Condition;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.DelegateWaits;
import io.skep.port.out.Clock;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Repeats a search for the delegates and listeners of some instances until it finds none.
final class DelegateWaitsUseCase implements DelegateWaits {
  private final OpenWork work;
  private final Clock clock;

  @Inject
  DelegateWaitsUseCase(OpenWork work, Clock clock) {
    this.work = work;
    this.clock = clock;
  }

  @Override
  public CompletionStage<List<Long>> beforeSignal(
      TenantScope scope, String tenantId, String signalName, List<Long> among, long waitMs) {
    return CompletableFuture.supplyAsync(
        () -> {
          var backoff = new SearchPauses(clock, waitMs);
          Set<Long> busy =
              among.isEmpty()
                  ? work.withDelegatesIn(scope, tenantId, model -> mayCatch(model, signalName))
                  : work.withDelegates(scope, among);
          return List.copyOf(await(scope, busy, backoff));
        },
        Thread::startVirtualThread);
  }

  private static boolean mayCatch(ModelDescription model, String signalName) {
    return model.staticNames().signals().contains(signalName)
        || model.elements().values().stream().anyMatch(each -> each.type().equals("callActivity"));
  }

  @Override
  public CompletionStage<Void> beforeRead(TenantScope scope, Condition instances, long waitMs) {
    TenantScope all = PermissionBypass.toFindTarget(scope);
    return CompletableFuture.runAsync(
        () -> {
          var backoff = new SearchPauses(clock, waitMs);
          Collection<Long> busy =
              work.instances(all, instances).stream().map(OpenWork::rootOfInstance).toList();
          do busy = work.withDelegatesSince(all, busy, clock.nowMs() - waitMs);
          while (!busy.isEmpty() && backoff.pause());
        },
        Thread::startVirtualThread);
  }

  /// Returns the root instances that are still busy.
  private Set<Long> await(TenantScope scope, Set<Long> roots, SearchPauses backoff) {
    Set<Long> busy = roots;
    while (!busy.isEmpty() && backoff.pause()) busy = work.withDelegates(scope, busy);
    return busy;
  }
}
