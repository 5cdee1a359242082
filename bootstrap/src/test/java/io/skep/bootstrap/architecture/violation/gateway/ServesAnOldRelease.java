package io.skep.bootstrap.architecture.violation.gateway;

import io.skep.domain.engine.Feature;

public record ServesAnOldRelease(int logicVersion) {
  boolean hasBusinessIds() {
    return Feature.BUSINESS_IDS.isIn(logicVersion);
  }
}
