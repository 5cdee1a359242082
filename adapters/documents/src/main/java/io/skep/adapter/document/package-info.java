/// The contents of documents: a broker's copies, and a directory that gateways share.
@NullMarked
package io.skep.adapter.document;

import org.jspecify.annotations.NullMarked;
