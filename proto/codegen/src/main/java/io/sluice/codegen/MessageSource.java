package io.sluice.codegen;

import io.sluice.codegen.MessageFields.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Matches one record or sealed interface with one message. The private methods add the statements that write a
 * {@code value} to the builder, and return the expression that reads it from the message.
 */
final class MessageSource {
    private final Context context;
    private final TypeElement message;
    private final MessageFields fields;
    private final List<String> writes = new ArrayList<>();

    interface Context {
        Conversion between(TypeMirror value, TypeMirror stored);

        TypeElement element(TypeMirror type);

        void error(Element where, String text);
    }

    record Bodies(String encoding, String decoding) {}

    MessageSource(Context context, TypeElement message) {
        this.context = context;
        this.message = message;
        this.fields = new MessageFields(message);
    }

    Bodies of(TypeElement type) {
        writes.add("var builder = " + message + ".newBuilder();");
        String read = parts(type, "value", "");
        writes.add("return builder.build();");
        fields.unmatched().removeAll(names(type, Proto::unused));
        if (!fields.unmatched().isEmpty()) {
            context.error(
                    type,
                    type.getSimpleName() + " has nothing for " + fields.unmatched() + " of " + message.getSimpleName());
        }
        return new Bodies(String.join("\n", writes), "return " + read + ";");
    }

    private String parts(TypeElement type, String value, String prefix) {
        if (type.getKind() == ElementKind.INTERFACE) {
            String cases = alternatives(type, value) + "default -> throw unknown(\"" + fields.oneof() + "\");";
            writes.add("throw new AssertionError(" + value + ");");
            return "switch (message.get" + MessageFields.upperCamel(fields.oneof()) + "Case()) {\n" + cases.indent(4)
                    + "}";
        }
        List<VariableElement> components = ElementFilter.fieldsIn(type.getEnclosedElements()).stream()
                .filter(field -> !field.getModifiers().contains(Modifier.STATIC))
                .toList();
        List<String> reads = new ArrayList<>();
        for (Element component : components) {
            String name = components.size() == 1 && fields.unmatched().size() == 1
                    ? fields.unmatched().iterator().next()
                    : prefix + nameOf(component);
            reads.add(part(component, name, value, value + "." + component + "()"));
        }
        return "new " + type + "(\n" + String.join(",\n", reads).indent(4) + ")";
    }

    /** Returns the cases of a switch. An interface without a field of its own adds its alternatives to this one's. */
    private String alternatives(TypeElement family, String value) {
        StringBuilder cases = new StringBuilder();
        for (TypeMirror permitted : family.getPermittedSubclasses()) {
            TypeElement type = context.element(permitted);
            if (type.getKind() == ElementKind.INTERFACE
                    && text(type, Proto::value).isEmpty()) {
                cases.append(alternatives(type, value));
                continue;
            }
            List<String> custom = names(type, Proto::custom);
            String labels = (custom.isEmpty() ? nameOf(type) : String.join(", ", custom)).toUpperCase(Locale.ROOT);
            writes.add("if (" + value + " instanceof " + type + " one) {");
            cases.append("case " + labels + " -> " + part(type, nameOf(type), "one", "one") + ";\n");
            writes.add("} else");
        }
        return cases.toString();
    }

    private String part(Element part, String name, String owner, String value) {
        if (!names(part, Proto::custom).isEmpty()) {
            String stem = MessageFields.upperCamel(part.getSimpleName());
            fields.unmatched().removeAll(names(part, Proto::custom));
            writes.add("write" + stem + "(" + owner + ", builder);");
            return "read" + stem + "(message)";
        }
        if (options(part).filter(Proto::inline).isPresent()) {
            return parts(context.element(part.asType()), value, text(part, Proto::value));
        }
        Optional<Field> field = fields.take(name);
        if (field.isEmpty()) {
            context.error(part, message.getSimpleName() + " has no field " + name);
        }
        return field.map(found -> field(part, found, value)).orElse("null");
    }

    private String field(Element part, Field field, String value) {
        TypeMirror type = part.asType();
        String className = context.element(type).toString();
        if (className.startsWith("java.util.Optional")) {
            Conversion content = ((DeclaredType) type)
                    .getTypeArguments().stream()
                            .map(argument -> context.between(argument, field.type()))
                            .findFirst()
                            .orElse(Conversion.NONE);
            writes.add("if (" + value + ".isPresent()) " + field.set(content.encode(value + ".orElseThrow()")));
            return "%s ? %s.of(%s) : %s.empty()"
                    .formatted(field.has(), className, content.decode(field.get()), className);
        }
        Conversion conversion = context.between(type, field.type());
        String reader = text(part, Proto::readBy);
        String read = reader.isEmpty() ? conversion.decode(field.get()) : reader + "(" + field.get() + ")";
        String write = field.set(conversion.encode(value));
        String absent = text(part, Proto::absent);
        if (absent.isEmpty()) {
            writes.add(write);
            return read;
        }
        String constant = Character.isDigit(absent.charAt(0)) ? absent : className + "." + absent;
        writes.add((type.getKind().isPrimitive() ? "if (%s != %s) %s" : "if (!%s.equals(%s)) %s")
                .formatted(value, constant, write));
        return field.has() + " ? " + read + " : " + constant;
    }

    private static String nameOf(Element part) {
        String given = text(part, Proto::value);
        return given.isEmpty() ? MessageFields.snake(part.getSimpleName()) : given;
    }

    private static String text(Element part, Function<Proto, String> option) {
        return options(part).map(option).orElse("");
    }

    private static List<String> names(Element part, Function<Proto, String[]> option) {
        return options(part).map(option).map(List::of).orElse(List.of());
    }

    private static Optional<Proto> options(Element part) {
        return Optional.ofNullable(part.getAnnotation(Proto.class));
    }
}
