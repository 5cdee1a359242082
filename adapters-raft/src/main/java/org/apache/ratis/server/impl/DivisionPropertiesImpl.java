package org.apache.ratis.server.impl;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;

/// Replaces Ratis' class of this name, whose election timeouts are fixed regardless of the
/// machine's load. Followers that wait for a leader, members that are asked for a vote, and leaders
/// that check their majority all read their timeouts here.
public final class DivisionPropertiesImpl implements DivisionProperties {
  private final TimeDuration min;
  private final TimeDuration max;
  private final TimeDuration sleepTime;
  private final TimeDuration slownessTimeout;
  private volatile LongSupplier extraMs = () -> 0;

  /// Ratis makes one for each group.
  DivisionPropertiesImpl(RaftProperties properties) {
    min = RaftServerConfigKeys.Rpc.timeoutMin(properties);
    max = RaftServerConfigKeys.Rpc.timeoutMax(properties);
    sleepTime = RaftServerConfigKeys.Rpc.sleepTime(properties);
    slownessTimeout = RaftServerConfigKeys.Rpc.slownessTimeout(properties);
  }

  /// Extends the election timeouts.
  ///
  /// @param byMs the amount to add to both configured timeouts, 0 or more; called on any thread
  ///   whenever one of them is needed
  public void prolong(LongSupplier byMs) {
    extraMs = byMs;
  }

  @Override
  public TimeDuration minRpcTimeout() {
    return prolonged(min);
  }

  @Override
  public TimeDuration maxRpcTimeout() {
    return prolonged(max);
  }

  private TimeDuration prolonged(TimeDuration configured) {
    long byMs = extraMs.getAsLong();
    return byMs == 0
        ? configured
        : TimeDuration.valueOf(
            configured.toLong(TimeUnit.MILLISECONDS) + byMs, TimeUnit.MILLISECONDS);
  }

  @Override
  public TimeDuration rpcSleepTime() {
    return sleepTime;
  }

  @Override
  public TimeDuration rpcSlownessTimeout() {
    return slownessTimeout;
  }
}
