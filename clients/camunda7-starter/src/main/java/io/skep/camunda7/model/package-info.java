/// What a converted model says about the code of its jobs.
@NullMarked
package io.skep.camunda7.model;

import org.jspecify.annotations.NullMarked;
