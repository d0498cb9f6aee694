package io.raftd.acceptance;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the acceptance cases that a test proves. An acceptance case is a named requirement for a
 * Raft node. Several tests may share the proof of one case.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Case {
    /** The names of the cases, from {@code acceptance/cases.txt}. */
    String[] value();
}
