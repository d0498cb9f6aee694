package io.raftctl.e2e;

/** raftd's warning about its data's file system, which depends on where a test's files are. */
public final class FileSystemWarning {
    private FileSystemWarning() {}

    /** Returns the output of a start or a check as it would be on a local disk. */
    public static String removeFrom(String output) {
        return output.replaceAll("(?m)^.*: the data of \\S+ is on .*\n(  next: .*\n)?", "");
    }
}
