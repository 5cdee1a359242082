package io.skep.bootstrap.architecture.violation.gateway;

import io.skep.domain.engine.Replayed;

public record ServesAnOldRelease(int logicVersion) {
  boolean hasBusinessIds() {
    return !Replayed.NO_BUSINESS_IDS.isIn(logicVersion);
  }
}
