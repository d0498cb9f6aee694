package io.raftctl.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.RuntimeVersion;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the libraries that the real build rewrote with {@code src/build/TuneJar.java}.
 * {@code StartUpIT} tests that the changes to protobuf have their effect.
 */
class TuneJarIT {
    private static final int MAJOR_VERSION_OFFSET = 6;
    private static final int OLDEST_CACHED_VERSION = 50;
    private static final int JAVA_17 = 61;

    @ParameterizedTest
    @ValueSource(strings = {"picocli", "protobuf-java"})
    void everyClassHasAFormatThatTheJvmCaches(String library) throws Exception {
        try (ZipFile jar = new ZipFile(published(library).toFile())) {
            for (String name : classFiles(jar)) {
                try (InputStream in = jar.getInputStream(jar.getEntry(name))) {
                    int version = ByteBuffer.wrap(in.readAllBytes()).getShort(MAJOR_VERSION_OFFSET);
                    assertThat(version).as(name).isBetween(OLDEST_CACHED_VERSION, JAVA_17);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"picocli", "protobuf-java"})
    void everyClassIsVerifiedAndInitialized(String library) throws Exception {
        try (ZipFile jar = new ZipFile(published(library).toFile());
                URLClassLoader loader = load(library)) {
            for (String name : classFiles(jar)) {
                String binaryName = name.replace(".class", "").replace('/', '.');
                assertThat(Class.forName(binaryName, true, loader).getClassLoader())
                        .isSameAs(loader);
            }
        }
    }

    @Test
    void protobufLogsTheSameWarningAsTheOriginal() throws Exception {
        List<String> original = warningsAboutOldCode(RuntimeVersion.class.getClassLoader());
        assertThat(original)
                .singleElement()
                .asString()
                .contains(RuntimeVersion.MAJOR + "." + RuntimeVersion.MINOR);

        try (URLClassLoader tuned = load("protobuf-java")) {
            assertThat(warningsAboutOldCode(tuned)).isEqualTo(original);
        }
    }

    /** Returns what protobuf logs about code that its previous major version generated. */
    private static List<String> warningsAboutOldCode(ClassLoader loader) throws Exception {
        Class<?> version = loader.loadClass(RuntimeVersion.class.getName());
        Object domain = version.getField("DOMAIN").get(null);
        Class<?>[] types = {
            domain.getClass(), int.class, int.class, int.class, String.class, String.class
        };
        List<String> warnings = new ArrayList<>();
        Logger logger = Logger.getLogger(version.getName());
        logger.setFilter(warning -> {
            warnings.add(warning.getMessage());
            return false;
        });
        try {
            version.getMethod("validateProtobufGencodeVersion", types)
                    .invoke(null, domain, RuntimeVersion.MAJOR - 1, 25, 0, "", "Old");
        } finally {
            logger.setFilter(null);
        }
        return warnings;
    }

    private static Path published(String library) throws IOException {
        Path lib = Sources.ROOT.resolve("raftctl/target/stage/lib");
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib, library + "-*.jar")) {
            return jars.iterator().next();
        }
    }

    private static URLClassLoader load(String library) throws IOException {
        URL[] path = {published(library).toUri().toURL()};
        return new URLClassLoader(path, ClassLoader.getPlatformClassLoader());
    }

    private static List<String> classFiles(ZipFile jar) {
        List<String> names = jar.stream()
                .map(ZipEntry::getName)
                .filter(name -> name.endsWith(".class") && !name.endsWith("module-info.class"))
                .toList();
        assertThat(names).isNotEmpty();
        return names;
    }
}
