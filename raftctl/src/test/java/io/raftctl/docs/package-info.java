/** Tests that keep the README and the documentation pages correct. */
@NullMarked
package io.raftctl.docs;

import org.jspecify.annotations.NullMarked;
