package io.sluice.node.edge.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.edge.call.EmptyTexts;
import io.sluice.node.edge.wire.shape.Shape;
import io.sluice.node.edge.wire.shape.Structure;
import io.sluice.node.edge.wire.shape.StructureShape;
import io.sluice.node.edge.wire.shape.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Converts between structures of a shape and gRPC messages. Created once per operation. Each member needs a field with
 * its name in snake case, otherwise creation fails. Immutable.
 */
final class MessagePlan {
    /** The one list that Kinesis leaves out when it is empty. */
    private static final String ONLY_AT_SHARD_END = "ChildShards";

    /** Firehose has three names for it, in shapes that are otherwise alike and so share one message. */
    private static final Set<String> BUCKET_OF_ENDPOINT = Set.of("S3Update", "S3DestinationDescription");

    private final StructureShape shape;
    private final List<Part> parts = new ArrayList<>();
    private final List<Shape.Member> unsupported = new ArrayList<>();

    /**
     * A member and its field. {@code inner} converts structures, whether single or elements of a list or map; null for
     * other types.
     */
    private record Part(
            Shape.Member member,
            FieldDescriptor field,
            Shape element,
            @Nullable MessagePlan inner) {}

    /** The plans that are made or being made: a structure may contain itself. */
    private record Plans(Map<List<Object>, MessagePlan> made, Predicate<String> mayLack) {}

    private MessagePlan(StructureShape shape) {
        this.shape = shape;
    }

    /** Creates the plan for a shape and a message type. */
    static MessagePlan of(StructureShape shape, Descriptor message, Predicate<String> mayLack) {
        return of(shape, message, new Plans(new HashMap<>(), mayLack));
    }

    private static MessagePlan of(Shape shape, Descriptor message, Plans plans) {
        // A list or map is the only field of a message where Protobuf could not nest it, or tell empty from absent.
        MessagePlan plan = new MessagePlan(
                shape instanceof StructureShape structure
                        ? structure
                        : new StructureShape(
                                shape.name(),
                                List.of(new Shape.Member(
                                        message.getFields().get(0).getName(), 0, shape, true, ""))));
        MessagePlan known = plans.made().putIfAbsent(List.of(shape, message), plan);
        if (known != null) {
            return known;
        }
        for (Shape.Member member : plan.shape.members()) {
            FieldDescriptor field = message.findFieldByName(fieldName(member.name()));
            if (field == null && BUCKET_OF_ENDPOINT.contains(member.name())) {
                field = message.findFieldByName("s3_configuration");
            }
            if (field != null) {
                plan.parts.add(part(member, field, plans));
            } else if (plans.mayLack().test(member.name())) {
                plan.unsupported.add(member);
            } else {
                throw new IllegalArgumentException(message.getName() + " has no field for " + member.name());
            }
        }
        return plan;
    }

    @SuppressWarnings("ReferenceEquality") // a model has each shape once
    private static Part part(Shape.Member member, FieldDescriptor field, Plans plans) {
        Shape element = member.shape();
        FieldDescriptor target = field;
        if (field.isRepeated() && element instanceof Shape.Sequence list) {
            element = list.element();
        } else if (field.isMapField() && element instanceof Shape.Table map) {
            element = map.value();
            target = valueOf(field);
        }
        boolean many = member.shape() != element;
        boolean fits =
                field.isRepeated() == many && field.isMapField() == (many && member.shape() instanceof Shape.Table);
        if (!fits || target.getJavaType() != javaType(element)) {
            throw new IllegalArgumentException(field.getFullName() + " does not fit " + member.name());
        }
        MessagePlan inner = element instanceof Shape.Simple ? null : of(element, target.getMessageType(), plans);
        return new Part(member, field, element, inner);
    }

    private static FieldDescriptor.JavaType javaType(Shape shape) {
        if (shape instanceof Shape.Text) {
            return FieldDescriptor.JavaType.STRING;
        }
        if (shape instanceof Shape.Whole whole) {
            return whole.wide() ? FieldDescriptor.JavaType.LONG : FieldDescriptor.JavaType.INT;
        }
        if (shape instanceof Shape.Flag) {
            return FieldDescriptor.JavaType.BOOLEAN;
        }
        if (shape instanceof Shape.Time) {
            return FieldDescriptor.JavaType.LONG;
        }
        return shape instanceof Shape.Blob ? FieldDescriptor.JavaType.BYTE_STRING : FieldDescriptor.JavaType.MESSAGE;
    }

    /**
     * Converts a member name to snake case: {@code QueueOwnerAWSAccountId} becomes {@code queue_owner_aws_account_id}.
     */
    static String fieldName(String member) {
        return member.replaceAll("([a-z0-9])([A-Z])", "$1_$2")
                .replaceAll("([A-Z]+)([A-Z][a-z])", "$1_$2")
                .toLowerCase(Locale.ROOT);
    }

    private static FieldDescriptor keyOf(FieldDescriptor map) {
        return map.getMessageType().findFieldByNumber(1);
    }

    private static FieldDescriptor valueOf(FieldDescriptor map) {
        return map.getMessageType().findFieldByNumber(2);
    }

    /** Copies all members of a structure into a message. */
    void fill(Structure structure, Message.Builder message) {
        for (Shape.Member member : unsupported) {
            if (structure.of(member) != null) {
                throw new ApiFailure(ErrorShape.VALIDATION, "Sluice does not support " + member.name() + ".");
            }
        }
        for (Part part : parts) {
            Value value = structure.of(part.member());
            FieldDescriptor field = part.field();
            if (value instanceof Value.Sequence sequence && field.isRepeated()) {
                for (Value element : sequence.elements()) {
                    message.addRepeatedField(field, plain(part, element, field, message));
                }
            } else if (value instanceof Value.Table table && field.isRepeated()) {
                for (Map.Entry<String, Value> entry : table.entries().entrySet()) {
                    Message.Builder made = message.newBuilderForField(field);
                    FieldDescriptor target = valueOf(field);
                    made.setField(keyOf(field), entry.getKey());
                    made.setField(target, plain(part, entry.getValue(), target, made));
                    message.addRepeatedField(field, made.build());
                }
            } else if (value instanceof Value.Text text && text.text().isEmpty() && !field.hasPresence()) {
                EmptyTexts.note(message, field);
            } else if (value != null) {
                message.setField(field, plain(part, value, field, message));
            }
        }
    }

    private static Object plain(Part part, Value value, FieldDescriptor field, Message.Builder parent) {
        if (part.inner() != null) {
            Message.Builder made = parent.newBuilderForField(field);
            StructureShape inner = part.inner().shape;
            part.inner()
                    .fill(
                            value instanceof Structure structure
                                    ? structure
                                    : new Structure(inner).put(inner.members().get(0), value),
                            made);
            return made.build();
        }
        if (value instanceof Value.Text text) {
            return text.text();
        }
        if (value instanceof Value.Whole whole) {
            return field.getJavaType() == FieldDescriptor.JavaType.INT ? (Object) (int) whole.number() : whole.number();
        }
        if (value instanceof Value.Flag flag) {
            return flag.holds();
        }
        if (value instanceof Value.Blob blob) {
            return blob.bytes();
        }
        if (value instanceof Value.Time time) {
            return time.epochMillis();
        }
        throw new IllegalStateException("a value that is no " + field.getFullName());
    }

    /** Converts a message to a structure, with or without its empty lists. */
    Structure read(MessageOrBuilder message, boolean emptyLists) {
        Structure structure = new Structure(shape);
        for (Part part : parts) {
            Value value = value(part, message, emptyLists);
            if (value != null) {
                structure.put(part.member(), value);
            }
        }
        return structure;
    }

    /**
     * Null for what AWS omits: empty strings, for SQS empty lists and maps, and unset fields with presence. Numbers and
     * booleans without presence are always sent.
     */
    private static @Nullable Value value(Part part, MessageOrBuilder message, boolean emptyLists) {
        FieldDescriptor field = part.field();
        if (field.isRepeated()) {
            boolean always = emptyLists && !part.member().name().equals(ONLY_AT_SHARD_END);
            return always || message.getRepeatedFieldCount(field) > 0 ? many(part, message, emptyLists) : null;
        }
        if (field.hasPresence() && !message.hasField(field)) {
            return null;
        }
        Value value = value(part, message.getField(field), emptyLists);
        boolean blank = value instanceof Value.Text text && text.text().isEmpty();
        return blank && !field.hasPresence() && !part.member().required() ? null : value;
    }

    private static Value many(Part part, MessageOrBuilder message, boolean emptyLists) {
        FieldDescriptor field = part.field();
        List<?> all = (List<?>) message.getField(field);
        if (!field.isMapField()) {
            List<Value> elements = new ArrayList<>(all.size());
            all.forEach(one -> elements.add(value(part, one, emptyLists)));
            return new Value.Sequence(elements);
        }
        Map<String, Value> entries = new LinkedHashMap<>();
        for (Object one : all) {
            Message entry = (Message) one;
            entries.put((String) entry.getField(keyOf(field)), value(part, entry.getField(valueOf(field)), emptyLists));
        }
        return new Value.Table(entries);
    }

    private static Value value(Part part, Object plain, boolean emptyLists) {
        if (part.inner() != null) {
            return part.element() instanceof StructureShape
                    ? part.inner().read((Message) plain, emptyLists)
                    : many(part.inner().parts.get(0), (Message) plain, emptyLists);
        }
        if (plain instanceof String text) {
            return new Value.Text(text);
        }
        if (plain instanceof ByteString bytes) {
            return new Value.Blob(bytes);
        }
        if (plain instanceof Boolean flag) {
            return new Value.Flag(flag);
        }
        long number = ((Number) plain).longValue();
        return part.element() instanceof Shape.Time ? new Value.Time(number) : new Value.Whole(number);
    }
}
