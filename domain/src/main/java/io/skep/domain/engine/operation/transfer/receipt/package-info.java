/// Receipts, which make an import or a restart take effect only once.
@NullMarked
package io.skep.domain.engine.operation.transfer.receipt;

import org.jspecify.annotations.NullMarked;
