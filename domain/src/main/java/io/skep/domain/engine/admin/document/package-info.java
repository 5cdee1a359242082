/// The replicated catalogue of documents, whose content is stored outside the engine.
@NullMarked
package io.skep.domain.engine.admin.document;

import org.jspecify.annotations.NullMarked;
