/// The notes that people attach to process instances, incidents and user tasks.
@NullMarked
package io.skep.domain.engine.process.instance.note;

import org.jspecify.annotations.NullMarked;
