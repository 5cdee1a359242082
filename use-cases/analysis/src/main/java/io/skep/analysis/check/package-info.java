/// Finds faults in models before they run. [io.skep.analysis.check.ModelLint] has the warnings that
/// every deployment returns; [io.skep.analysis.check.ModelCheck] adds the errors of a deployment
/// and a search of the token flow, both on the real engine.
@NullMarked
package io.skep.analysis.check;

import org.jspecify.annotations.NullMarked;
