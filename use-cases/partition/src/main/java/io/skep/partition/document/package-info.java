/// Stores, verifies and repairs this broker's copies of documents.
@NullMarked
package io.skep.partition.document;

import org.jspecify.annotations.NullMarked;
