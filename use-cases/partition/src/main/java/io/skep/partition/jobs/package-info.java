/// Long polls and job streams that wait for jobs at a partition's leader.
package io.skep.partition.jobs;
