/// One class of JSR 330, recompiled so that the JVM's cache accepts it.
@NullMarked
package javax.inject;

import org.jspecify.annotations.NullMarked;
