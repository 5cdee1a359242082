/// Erasure of personal data: finds and removes it in the state, and marks the log position before
/// which all files must be deleted.
@NullMarked
package io.skep.domain.engine.admin.erasure;

import org.jspecify.annotations.NullMarked;
