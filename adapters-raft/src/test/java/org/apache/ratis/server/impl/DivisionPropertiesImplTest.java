package org.apache.ratis.server.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;

class DivisionPropertiesImplTest {
  private static final String CLASS = "org/apache/ratis/server/impl/DivisionPropertiesImpl.class";

  @Test
  void shouldProlongTimeoutsByWhatIsAskedForNow() {
    // given
    var properties = new RaftProperties();
    RaftServerConfigKeys.Rpc.setTimeoutMin(
        properties, TimeDuration.valueOf(300, TimeUnit.MILLISECONDS));
    RaftServerConfigKeys.Rpc.setTimeoutMax(
        properties, TimeDuration.valueOf(600, TimeUnit.MILLISECONDS));
    var division = new DivisionPropertiesImpl(properties);
    var extraMs = new AtomicLong();

    // when
    division.prolong(extraMs::get);

    // then
    assertEquals(300, division.minRpcTimeoutMs());
    assertEquals(600, division.maxRpcTimeoutMs());

    // when
    extraMs.set(1_000);

    // then
    assertEquals(1_300, division.minRpcTimeoutMs());
    assertEquals(1_600, division.maxRpcTimeoutMs());
  }

  /// Ratis' own is there too, and it is ours that counts.
  @Test
  void shouldStandInForAClassThatRatisHas() throws Exception {
    var all = Collections.list(getClass().getClassLoader().getResources(CLASS));
    assertEquals(2, all.size());
    assertEquals(
        DivisionPropertiesImpl.class.getResource("DivisionPropertiesImpl.class"), all.getFirst());
  }
}
