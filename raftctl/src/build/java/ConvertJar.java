import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/**
 * Copies a jar, and converts class files that are too old for the JVM's start-up archives. Only
 * their format changes, not their code.
 *
 * <p>Usage: {@code java -cp ASM_JAR ConvertJar.java IN.jar OUT.jar}.
 */
@SuppressWarnings("DefaultPackage") // java runs this file as a script
final class ConvertJar {
    /** The position of the major version in a class file. */
    private static final int MAJOR_VERSION = 6;

    public static void main(String[] args) throws IOException {
        Path jar = Path.of(args[0]);
        try (URLClassLoader classes = new URLClassLoader(new URL[] {jar.toUri().toURL()});
                ZipFile in = new ZipFile(jar.toFile());
                OutputStream file = Files.newOutputStream(Path.of(args[1]));
                ZipOutputStream out = new ZipOutputStream(file)) {
            for (ZipEntry entry : Collections.list(in.entries())) {
                ZipEntry copy = new ZipEntry(entry.getName());
                copy.setTimeLocal(entry.getTimeLocal());
                out.putNextEntry(copy);
                try (InputStream content = in.getInputStream(entry)) {
                    byte[] bytes = content.readAllBytes();
                    out.write(
                            entry.getName().endsWith(".class") ? converted(bytes, classes) : bytes);
                }
                out.closeEntry();
            }
        }
    }

    private static byte[] converted(byte[] bytes, ClassLoader classes) {
        ClassReader reader = new ClassReader(bytes);
        boolean old = reader.readUnsignedShort(MAJOR_VERSION) < Opcodes.V1_6;
        return old ? inNewFormat(reader, classes) : bytes;
    }

    /**
     * Converts a class to the format of Java 17, because the JVM cannot fully cache formats older
     * than Java 6. The new format needs stack maps, which name superclasses from {@code classes}.
     */
    private static byte[] inNewFormat(ClassReader reader, ClassLoader classes) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES) {
            @Override
            protected ClassLoader getClassLoader() {
                return classes;
            }
        };
        ClassVisitor upgrade = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public void visit(
                    int old, int access, String name, String generic, String parent, String[] all) {
                super.visit(Opcodes.V17, access, name, generic, parent, all);
            }
        };
        reader.accept(upgrade, 0);
        return writer.toByteArray();
    }
}
