package io.skep.domain.engine.operation.transfer.receipt;

import io.skep.domain.engine.Event;
import org.jspecify.annotations.Nullable;

/// The receipt of an import was made, replaced or forgotten.
///
/// @param key of the receipt
/// @param receipt `null` if it is forgotten
public record ReceiptChanged(long key, @Nullable Receipt receipt) implements Event {}
