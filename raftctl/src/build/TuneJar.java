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
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Copies the jar of picocli or protobuf, and rewrites the classes that slow down the start of a
 * JVM. The library's results stay the same. {@code TuneJarIT} fails if a new version of a library
 * no longer fits these changes.
 *
 * <p>Usage: {@code java -cp ASM_JAR TuneJar.java IN.jar OUT.jar}.
 */
final class TuneJar {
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
                    out.write(entry.getName().endsWith(".class") ? tuned(bytes, classes) : bytes);
                }
                out.closeEntry();
            }
        }
    }

    private static byte[] tuned(byte[] bytes, ClassLoader classes) {
        ClassReader reader = new ClassReader(bytes);
        if (reader.readUnsignedShort(MAJOR_VERSION) < Opcodes.V1_6) {
            return inNewFormat(reader, classes);
        }
        if (reader.getClassName().startsWith("com/google/protobuf/")) {
            ClassWriter writer = new ClassWriter(reader, 0);
            reader.accept(new LazyLoggers(new QuickChecks(writer, reader.getClassName())), 0);
            return writer.toByteArray();
        }
        return bytes;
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

    /**
     * Makes a class ask for its logger only when it logs, because the JDK's first logger searches
     * all jars. The logger's static field then holds the logger's name.
     */
    private static final class LazyLoggers extends ClassVisitor {
        private static final String OWNER = "java/util/logging/Logger";
        private static final String LOGGER = "L" + OWNER + ";";
        private static final String STRING = "Ljava/lang/String;";
        private static final String GET_LOGGER = "(" + STRING + ")" + LOGGER;

        LazyLoggers(ClassVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public FieldVisitor visitField(
                int access, String name, String type, String generic, Object value) {
            String stored = type.equals(LOGGER) ? STRING : type;
            return super.visitField(access, name, stored, generic, value);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String method, String type, String generic, String[] thrown) {
            MethodVisitor next = super.visitMethod(access, method, type, generic, thrown);
            return new MethodVisitor(api, next) {
                @Override
                public void visitMethodInsn(
                        int code, String owner, String name, String type, boolean inInterface) {
                    if (!(method.equals("<clinit>") && type.equals(GET_LOGGER))) {
                        super.visitMethodInsn(code, owner, name, type, inInterface);
                    }
                }

                @Override
                public void visitFieldInsn(int code, String owner, String name, String type) {
                    boolean isLogger = type.equals(LOGGER);
                    super.visitFieldInsn(code, owner, name, isLogger ? STRING : type);
                    if (isLogger && code == Opcodes.GETSTATIC) {
                        super.visitMethodInsn(
                                Opcodes.INVOKESTATIC, OWNER, "getLogger", GET_LOGGER, false);
                    }
                }
            };
        }
    }

    /** Shortens protobuf's checks of the platform and of its own version. */
    private static final class QuickChecks extends ClassVisitor {
        private final String className;

        QuickChecks(ClassVisitor next, String className) {
            super(Opcodes.ASM9, next);
            this.className = className;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String method, String type, String generic, String[] thrown) {
            MethodVisitor next = super.visitMethod(access, method, type, generic, thrown);
            return switch (className + "." + method) {
                case "com/google/protobuf/Android.getClassForName" -> findingNothing(next);
                case "com/google/protobuf/RuntimeVersion.versionString" -> withoutLocale(next);
                default -> next;
            };
        }

        /** Replaces the search for Android's classes with null. The search opens all jars. */
        private MethodVisitor findingNothing(MethodVisitor next) {
            return new MethodVisitor(api, next) {
                @Override
                public void visitMethodInsn(
                        int code, String owner, String name, String type, boolean inInterface) {
                    super.visitInsn(Opcodes.POP);
                    super.visitInsn(Opcodes.ACONST_NULL);
                }
            };
        }

        /** Formats numbers with %s instead of %d, which loads the JDK's locale data. */
        private MethodVisitor withoutLocale(MethodVisitor next) {
            return new MethodVisitor(api, next) {
                @Override
                public void visitLdcInsn(Object constant) {
                    super.visitLdcInsn(
                            constant instanceof String text ? text.replace("%d", "%s") : constant);
                }
            };
        }
    }
}
