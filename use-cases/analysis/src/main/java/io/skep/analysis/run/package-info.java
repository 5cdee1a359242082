/// Steps through a draft as a scenario, and saves the steps as a scenario file.
@NullMarked
package io.skep.analysis.run;

import org.jspecify.annotations.NullMarked;
