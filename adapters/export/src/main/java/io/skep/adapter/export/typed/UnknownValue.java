package io.skep.adapter.export.typed;

import io.camunda.zeebe.protocol.record.RecordValue;

/// A value for which the protocol has no interface.
interface UnknownValue extends RecordValue {}
