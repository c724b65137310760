package io.sluice.codegen;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.PrimitiveType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.tools.Diagnostic;

/** Writes one generated class: finds how each type is converted, and adds two methods for each message and list. */
final class CodecSource implements MessageSource.Context {
    private final ProcessingEnvironment compiler;
    private final TypeElement codec;
    private final List<ExecutableElement> declared;
    private final Map<String, Conversion> generated = new HashMap<>();
    private final StringBuilder members = new StringBuilder();

    CodecSource(ProcessingEnvironment compiler, TypeElement codec) {
        this.compiler = compiler;
        this.codec = codec;
        this.declared = ElementFilter.methodsIn(compiler.getElementUtils().getAllMembers(codec));
    }

    String text(String name) {
        for (ExecutableElement method : declared) {
            if (method.getModifiers().contains(Modifier.ABSTRACT)) {
                TypeMirror result = method.getReturnType();
                Conversion root = between(argument(result, 0), argument(result, 1));
                members.append("""

                            @Override
                            public %1$s %2$s() {
                                return new %1$s(value -> %3$s, message -> %4$s, %5$s.parser());
                            }
                        """.formatted(
                                result,
                                method.getSimpleName(),
                                root.encode("value"),
                                root.decode("message"),
                                argument(result, 1)));
            }
        }
        return "package %s;\n\nfinal class %s implements %s {%s}\n"
                .formatted(codec.getEnclosingElement(), name, codec, members);
    }

    @Override
    public void error(Element where, String text) {
        compiler.getMessager().printMessage(Diagnostic.Kind.ERROR, text, where);
    }

    @Override
    public Conversion between(TypeMirror value, TypeMirror stored) {
        if (same(value, stored)) {
            return Conversion.NONE;
        }
        Optional<String> encoder = declared("encode", value, stored);
        Optional<String> decoder = declared("decode", stored, value);
        if (encoder.isPresent() && decoder.isPresent()) {
            return Conversion.calling(encoder.get(), decoder.get());
        }
        if (stored.toString().endsWith(".ProtocolStringList")) {
            return between(value, element(stored).getInterfaces().get(0));
        }
        TypeElement type = element(value);
        if (element(stored).getSuperclass().toString().startsWith("com.google.protobuf.")
                || (isList(value) && isList(stored))) {
            return methodsFor(value, stored);
        }
        if (type.getKind() == ElementKind.ENUM) {
            return new Conversion("%s.number()", type + ".of(%s)");
        }
        if (type.getRecordComponents().size() == 1) {
            Element only = type.getRecordComponents().get(0);
            Conversion inner = between(only.asType(), stored);
            return new Conversion(inner.encode("%s." + only + "()"), "new " + type + "(" + inner.decode("%s") + ")");
        }
        error(codec, "nothing converts " + value + " to " + stored + " and back");
        return Conversion.NONE;
    }

    private Conversion methodsFor(TypeMirror value, TypeMirror stored) {
        String name = element(value).getSimpleName().toString() + generated.size();
        Conversion calls = Conversion.calling("encode" + name, "decode" + name);
        Conversion known =
                generated.putIfAbsent(value + " " + stored, calls); // first, because a type may contain itself
        if (known != null) {
            return known;
        }
        if (isList(value)) {
            Conversion each = between(argument(value, 0), argument(stored, 0));
            addMethod(stored + " encode" + name + "(" + value + " list)", loop(stored, each.encode("one")));
            addMethod(value + " decode" + name + "(" + stored + " list)", loop(value, each.decode("one")));
        } else {
            MessageSource.Bodies bodies = new MessageSource(this, element(stored)).of(element(value));
            addMethod(stored + " encode" + name + "(" + value + " value)", bodies.encoding());
            addMethod(value + " decode" + name + "(" + stored + " message)", bodies.decoding());
        }
        return calls;
    }

    private static String loop(TypeMirror result, String element) {
        return """
                %s result = new java.util.ArrayList<>(list.size());
                for (var one : list) result.add(%s);
                return result;
                """.formatted(result, element);
    }

    private void addMethod(String signature, String body) {
        members.append("\n    private %s {\n%s    }\n".formatted(signature, body.indent(8)));
    }

    private Optional<String> declared(String prefix, TypeMirror from, TypeMirror to) {
        return declared.stream()
                .filter(method -> method.getParameters().size() == 1
                        && same(method.getParameters().get(0).asType(), from)
                        && same(method.getReturnType(), to))
                .map(method -> method.getSimpleName().toString())
                .filter(name -> name.startsWith(prefix))
                .findFirst();
    }

    private boolean same(TypeMirror one, TypeMirror other) {
        return compiler.getTypeUtils().isSameType(boxed(one), boxed(other));
    }

    private TypeMirror boxed(TypeMirror type) {
        return type.getKind().isPrimitive()
                ? compiler.getTypeUtils().boxedClass((PrimitiveType) type).asType()
                : type;
    }

    @Override
    public TypeElement element(TypeMirror type) {
        return (TypeElement) ((DeclaredType) boxed(type)).asElement();
    }

    private boolean isList(TypeMirror type) {
        return element(type).toString().equals("java.util.List");
    }

    private static TypeMirror argument(TypeMirror generic, int index) {
        return ((DeclaredType) generic).getTypeArguments().get(index);
    }
}
