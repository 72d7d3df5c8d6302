package dev.braid.memory;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Set;

/**
 * Loads a second copy of Braid that calls {@link Allocations#beforeAllocation()} before each allocation, and before each JDK call that may
 * allocate. The copy also calls {@link CallSites} before each non-capturing lambda and each VarHandle call. The test classes in this
 * package are also reloaded, without instrumentation, so that they use that copy.
 */
final class AllocationLoader extends ClassLoader {

    private static final String BRAID_PREFIX = "dev.braid.";
    private static final String TEST_PACKAGE = AllocationLoader.class.getPackageName() + ".";
    private static final ClassDesc ALLOCATIONS = ClassDesc.of(Allocations.class.getName());
    private static final ClassDesc CALL_SITES = ClassDesc.of(CallSites.class.getName());
    private static final MethodTypeDesc NO_ARGUMENTS_VOID = MethodTypeDesc.of(ConstantDescs.CD_void);
    private static final MethodTypeDesc STRING_VOID = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_String);

    /** Calls into these packages either do not allocate, or handle a full heap themselves, as {@code Flow} subscribers must. */
    private static final List<String> EXEMPT_PACKAGES =
            List.of("dev/braid/", "java/util/concurrent/Flow", "java/util/function/", "java/util/concurrent/atomic/",
                    "java/util/concurrent/locks/");

    private static final Set<String> EXEMPT_CLASSES = Set.of(
            "java/lang/Object", "java/lang/Math", "java/lang/System", "java/lang/Enum", "java/lang/Runnable", "java/lang/Boolean",
            "java/util/Objects", "java/lang/invoke/VarHandle", "java/util/Iterator", "java/util/concurrent/Callable",
            "java/lang/AssertionError", "java/lang/Record", "java/lang/Runtime", "java/lang/AutoCloseable",
            "java/util/concurrent/TimeUnit");

    private static final Set<String> EXEMPT_METHODS = Set.of(
            "currentThread", "interrupt", "interrupted", "isInterrupted", "onSpinWait", "threadId", "isVirtual", "getContextClassLoader",
            "getPriority",
            "isEmpty", "isPresent", "size", "length", "get", "getFirst", "getLast", "getAsLong", "orElse", "poll", "remove", "removeFirst",
            "removeLast", "clear", "contains", "intValue", "longValue", "equals", "getCause", "isBound", "cancel", "getKey", "getValue",
            "isDone", "peek", "highestOneBit", "signum", "yield");

    private final ClassFile classFile = ClassFile.of(ClassHierarchyResolverOption.of(
            ClassHierarchyResolver.ofResourceParsing(getParent()).orElse(ClassHierarchyResolver.defaultResolver())));

    AllocationLoader() {
        super("allocations", AllocationLoader.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(BRAID_PREFIX) || name.equals(Allocations.class.getName()) || name.equals(CallSites.class.getName())) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known == null ? define(name) : known;
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = in.readAllBytes();
            byte[] code = name.startsWith(TEST_PACKAGE) ? bytes : instrument(name, bytes);
            return defineClass(name, code, 0, code.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] instrument(String className, byte[] bytes) {
        return classFile.transformClass(
                classFile.parse(bytes),
                ClassTransform.transformingMethodBodies(
                        method -> !method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME), (code, element) -> {
                            if (allocates(element)) {
                                code.invokestatic(ALLOCATIONS, "beforeAllocation", NO_ARGUMENTS_VOID);
                            }
                            insertLinking(code, className, element);
                            code.with(element);
                        }));
    }

    /** Within a class, the JVM links all VarHandle calls with the same name and descriptor together. */
    private static void insertLinking(CodeBuilder code, String className, CodeElement element) {
        if (element instanceof InvokeDynamicInstruction dynamic && dynamic.typeSymbol().parameterCount() == 0) {
            code.ldc(className + dynamic.bootstrapArgs()).invokestatic(CALL_SITES, "beforeLambda", STRING_VOID);
        } else if (element instanceof InvokeInstruction call
                && call.opcode() == Opcode.INVOKEVIRTUAL
                && call.owner().matches(ConstantDescs.CD_VarHandle)) {
            code.ldc(className + " " + call.name() + call.type()).invokestatic(CALL_SITES, "beforeVarHandle", STRING_VOID);
        }
    }

    private static boolean allocates(CodeElement element) {
        return switch (element) {
            case NewObjectInstruction _, NewPrimitiveArrayInstruction _, NewReferenceArrayInstruction _, NewMultiArrayInstruction _ -> true;
            case InvokeDynamicInstruction dynamic -> dynamic.typeSymbol().parameterCount() > 0; // non-capturing lambdas are cached
            case InvokeInstruction call -> call.opcode() != Opcode.INVOKESPECIAL && mayAllocate(call);
            default -> false;
        };
    }

    private static boolean mayAllocate(InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        return !owner.startsWith("[")
                && EXEMPT_PACKAGES.stream().noneMatch(owner::startsWith)
                && !EXEMPT_CLASSES.contains(owner)
                && !EXEMPT_METHODS.contains(call.name().stringValue());
    }
}
