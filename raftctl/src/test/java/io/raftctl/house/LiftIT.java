package io.raftctl.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Tests that the real build converted picocli's class files with {@code src/build/Lift.java}. No
 * other test would notice the old format, because its only effect is a slower start.
 */
class LiftIT {
    private static final int MAJOR_VERSION_OFFSET = 6;
    private static final int OLDEST_CACHED_VERSION = 50;
    private static final int JAVA_17 = 61;

    private static final Path PUBLISHED = Sources.ROOT.resolve(
            "raftctl/target/stage/lib/picocli-" + CommandLine.VERSION + ".jar");

    @Test
    void everyClassHasAFormatThatTheJvmCaches() throws Exception {
        try (ZipFile jar = new ZipFile(PUBLISHED.toFile())) {
            for (String name : classFiles(jar)) {
                try (InputStream in = jar.getInputStream(jar.getEntry(name))) {
                    int version = ByteBuffer.wrap(in.readAllBytes()).getShort(MAJOR_VERSION_OFFSET);
                    assertThat(version).as(name).isBetween(OLDEST_CACHED_VERSION, JAVA_17);
                }
            }
        }
    }

    @Test
    void everyClassPassesTheVerifier() throws Exception {
        URL[] path = {PUBLISHED.toUri().toURL()};
        try (ZipFile jar = new ZipFile(PUBLISHED.toFile());
                var loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
            for (String name : classFiles(jar)) {
                String binaryName = name.replace(".class", "").replace('/', '.');
                assertThat(Class.forName(binaryName, true, loader).getClassLoader())
                        .isSameAs(loader);
            }
        }
    }

    private static List<String> classFiles(ZipFile jar) {
        List<String> names = jar.stream()
                .map(ZipEntry::getName)
                .filter(name -> name.startsWith("picocli/") && name.endsWith(".class"))
                .toList();
        assertThat(names).contains("picocli/CommandLine.class");
        return names;
    }
}
