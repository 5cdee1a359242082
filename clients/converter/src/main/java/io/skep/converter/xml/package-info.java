/// An XML tree that keeps the lines, comments and layout of its file.
@NullMarked
package io.skep.converter.xml;

import org.jspecify.annotations.NullMarked;
