import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Copies a jar, and converts class files that are too old for the JVM's start-up archives. Only
 * their format changes, not their code.
 *
 * <p>Usage: {@code java ConvertJar.java IN.jar OUT.jar}.
 */
@SuppressWarnings("DefaultPackage") // java runs this file as a script
final class ConvertJar {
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

    /**
     * Converts a class to the format of Java 25 if it is older than Java 6, which the JVM cannot
     * fully cache. The new format needs stack maps, which name superclasses from {@code classes}.
     */
    private static byte[] converted(byte[] bytes, ClassLoader classes) {
        ClassFile format = ClassFile.of(
                ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                ClassFile.ClassHierarchyResolverOption.of(
                        ClassHierarchyResolver.ofClassLoading(classes)));
        ClassModel model = format.parse(bytes);
        if (model.majorVersion() >= ClassFile.JAVA_6_VERSION) {
            return bytes;
        }
        ClassTransform newVersion = (builder, element) -> builder.with(
                element instanceof ClassFileVersion
                        ? ClassFileVersion.of(ClassFile.JAVA_25_VERSION, 0)
                        : element);
        // Only a method that is rewritten gets stack maps.
        return format.transformClass(
                model,
                newVersion.andThen(
                        ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
    }
}
