/** Who belongs to the cluster. */
@NullMarked
package io.raftctl.member;

import org.jspecify.annotations.NullMarked;
