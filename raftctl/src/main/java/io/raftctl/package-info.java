/** The entry point of raftctl and its list of verbs. Each feature has its own subpackage. */
@NullMarked
package io.raftctl;

import org.jspecify.annotations.NullMarked;
