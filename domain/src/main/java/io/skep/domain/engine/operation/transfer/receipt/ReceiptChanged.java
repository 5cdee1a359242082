package io.skep.domain.engine.operation.transfer.receipt;

import io.skep.domain.engine.Event;
import org.jspecify.annotations.Nullable;

/// A receipt was created, replaced or deleted.
///
/// @param key of the receipt
/// @param receipt `null` if it was deleted
public record ReceiptChanged(long key, @Nullable Receipt receipt) implements Event {}
