package io.skep.gateway.admin;

import io.skep.domain.engine.Answer.ClockRead;
import io.skep.domain.engine.admin.clock.ClockCommand.MoveClock;
import io.skep.domain.engine.admin.clock.ClockCommand.ReadClock;
import io.skep.domain.engine.admin.clock.ClockSetting;
import io.skep.gateway.commands.PartitionBroadcast;
import io.skep.port.in.admin.ClusterClock;
import io.skep.port.in.admin.ProcessTestSettings;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/// Sets the clock of all partitions for process tests, with partition 1's clock as the reference.
/// Each command carries the complete new setting, so repeating it is harmless.
@Singleton
final class ClusterClockUseCase implements ClusterClock {
  private final PartitionBroadcast partitions;
  private final ProcessTestSettings settings;

  /// Changes run one after the other, each starting from the result of the previous one.
  private CompletableFuture<Long> last = CompletableFuture.completedFuture(0L);

  @Inject
  ClusterClockUseCase(PartitionBroadcast partitions, ProcessTestSettings settings) {
    this.partitions = partitions;
    this.settings = settings;
  }

  @Override
  public boolean isControlled() {
    return settings.isClockControlled();
  }

  @Override
  public CompletionStage<Long> nowMs() {
    return read().thenApply(ClockRead::nowMs);
  }

  private CompletableFuture<ClockRead> read() {
    return partitions.ask(1, new ReadClock(), ClockRead.class);
  }

  @Override
  public CompletionStage<Long> pin(long epochMs) {
    return move(_ -> new ClockSetting(true, epochMs));
  }

  @Override
  public CompletionStage<Long> add(long spanMs) {
    return move(before -> before.plus(spanMs));
  }

  @Override
  public CompletionStage<Long> reset() {
    return move(_ -> ClockSetting.MACHINE);
  }

  private synchronized CompletionStage<Long> move(UnaryOperator<ClockSetting> change) {
    if (!settings.isClockControlled()) {
      return CompletableFuture.failedStage(
          new NotAllowedException(
              "Expected to change the clock, but clock control is disabled: start the broker with zeebe.clock.controlled=true (ZEEBE_CLOCK_CONTROLLED=true), for tests only"));
    }
    last =
        last.handle((_, _) -> null).thenCompose(_ -> read()).thenCompose(now -> set(now, change));
    return last;
  }

  private CompletableFuture<Long> set(ClockRead now, UnaryOperator<ClockSetting> change) {
    ClockSetting setting = change.apply(now.setting());
    return partitions
        .askEach(_ -> new MoveClock(setting), ClockRead.class)
        .thenApply(answers -> answers.getFirst().nowMs());
  }
}
