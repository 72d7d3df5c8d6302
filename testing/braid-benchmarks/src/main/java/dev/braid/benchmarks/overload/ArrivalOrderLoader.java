package dev.braid.benchmarks.overload;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;

/**
 * Loads a second copy of Braid and the workloads, in which limits never detect overload and therefore serve waiters in arrival order. The
 * two sides of the comparison thus differ only in the overload rule. Patching the bytecode spares the library a switch that only this
 * benchmark would use.
 */
final class ArrivalOrderLoader extends ClassLoader {

    private static final String PATCHED_CLASS = "dev.braid.internal.limit.OverloadControl";
    private static final String PATCHED_METHOD = "isActive";

    /** Runs a workload inside the second copy. The signature uses only JDK types, which both copies share. */
    public static final class EntryPoint {

        private EntryPoint() {}

        public static double[] run(String workload, long seed) throws Exception {
            Result result = Workloads.named(workload).run(seed);
            return new double[] {result.percentAnswered(), result.medianMillis()};
        }
    }

    ArrivalOrderLoader() {
        super(getPlatformClassLoader());
    }

    /** Like {@link Workload#run}, but in arrival order. */
    Result run(Workload workload, long seed) throws ReflectiveOperationException {
        var run = loadClass(EntryPoint.class.getName()).getMethod("run", String.class, long.class);
        double[] result = (double[]) run.invoke(null, workload.name(), seed);
        return new Result(result[0], result[1]);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream file = ArrivalOrderLoader.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = name.equals(PATCHED_CLASS) ? patch(file.readAllBytes()) : file.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** Makes {@link #PATCHED_METHOD} return false. */
    private static byte[] patch(byte[] original) {
        return ClassFile.of().transformClass(ClassFile.of().parse(original), (builder, element) -> {
            if (element instanceof MethodModel method && method.methodName().equalsString(PATCHED_METHOD)) {
                builder.withMethodBody(
                        method.methodName(), method.methodType(), method.flags().flagsMask(), code -> code.iconst_0().ireturn());
            } else {
                builder.with(element);
            }
        });
    }
}
