package io.raftctl.e2e;

import io.raftd.cluster.TestHost;

import java.nio.file.Path;

/** Builds the libraries for LD_PRELOAD that change how the disk or the network behaves. */
public final class Shims {
    private Shims() {}

    /** Compiles a file of the resources' folder {@code disk}, and returns the library's path. */
    public static String compile(String name, Path into) {
        Path source = Launchers.ROOT.resolve("raftctl/src/test/resources/disk/" + name + ".c");
        String library = into.resolve(name + ".so").toString();
        TestHost.needs("cc", "-shared", "-fPIC", "-o", library, source.toString());
        return library;
    }
}
