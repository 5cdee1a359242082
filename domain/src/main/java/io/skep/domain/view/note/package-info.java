/// What clients see of notes.
@NullMarked
package io.skep.domain.view.note;

import org.jspecify.annotations.NullMarked;
