package io.sluice.node.edge.call;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.sluice.node.model.Limits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Counts the values of a large gRPC request before it is parsed: 16 MiB of empty records would be eight million
 * objects. One with more than {@link CallMemory#VALUES_MAX} is refused.
 */
public final class ValueLimit<Q> implements MethodDescriptor.Marshaller<Q> {
    /** Smaller requests, which include full puts, cannot fill the heap and are spared the second pass. */
    private static final int COUNTED_ABOVE_BYTES = Limits.COMMAND_BYTES_MAX;

    /** Protobuf's own limit; its parser refuses what is deeper. */
    private static final int DEPTH_MAX = 100;

    private final PrototypeMarshaller<Q> parser;

    private ValueLimit(PrototypeMarshaller<Q> parser) {
        this.parser = parser;
    }

    /** The same service with the limit on each method. */
    public static ServerServiceDefinition on(ServerServiceDefinition service) {
        List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();
        service.getMethods().forEach(method -> methods.add(on(method)));
        ServiceDescriptor.Builder descriptor = ServiceDescriptor.newBuilder(
                        service.getServiceDescriptor().getName())
                .setSchemaDescriptor(service.getServiceDescriptor().getSchemaDescriptor());
        methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
        ServerServiceDefinition.Builder limited = ServerServiceDefinition.builder(descriptor.build());
        methods.forEach(limited::addMethod);
        return limited.build();
    }

    private static <Q, R> ServerMethodDefinition<Q, R> on(ServerMethodDefinition<Q, R> method) {
        MethodDescriptor<Q, R> plain = method.getMethodDescriptor();
        return ServerMethodDefinition.create(
                plain.toBuilder()
                        .setRequestMarshaller(new ValueLimit<>((PrototypeMarshaller<Q>) plain.getRequestMarshaller()))
                        .build(),
                method.getServerCallHandler());
    }

    @Override
    public InputStream stream(Q value) {
        return parser.stream(value);
    }

    @Override
    public Q parse(InputStream stream) {
        try {
            if (stream instanceof KnownLength && stream.available() <= COUNTED_ABOVE_BYTES) {
                return parser.parse(stream);
            }
            byte[] bytes = stream.readAllBytes();
            Q empty = Objects.requireNonNull(parser.getMessagePrototype());
            if (hasTooManyValues(bytes, ((Message) empty).getDescriptorForType())) {
                GrpcAdmission.current()
                        .refuse(new ApiError(
                                ErrorShape.VALIDATION,
                                "The request has more than " + CallMemory.VALUES_MAX + " values."));
                return empty;
            }
            return parser.parse(new ByteArrayInputStream(bytes));
        } catch (IOException e) {
            throw Status.INTERNAL
                    .withDescription("Invalid protobuf byte sequence")
                    .withCause(e)
                    .asRuntimeException();
        }
    }

    public static boolean hasTooManyValues(byte[] bytes, Descriptor type) throws IOException {
        return count(CodedInputStream.newInstance(bytes), type, 0, 0) > CallMemory.VALUES_MAX;
    }

    /** Adds the values of one message to those before it, and stops beyond the limit. */
    private static int count(CodedInputStream in, Descriptor type, int depth, int before) throws IOException {
        int values = before;
        for (int tag = in.readTag(); tag != 0 && values <= CallMemory.VALUES_MAX; tag = in.readTag()) {
            values++;
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            int wireType = WireFormat.getTagWireType(tag);
            if (field != null && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                values = countContent(in, field, depth, values);
            } else if (wireType != WireFormat.WIRETYPE_START_GROUP && wireType != WireFormat.WIRETYPE_END_GROUP) {
                in.skipField(tag); // not a whole group, whose fields must be counted
            }
        }
        return values;
    }

    private static int countContent(CodedInputStream in, FieldDescriptor field, int depth, int before)
            throws IOException {
        int length = in.readRawVarint32();
        int outer = in.pushLimit(length);
        int values = before + (field.isPackable() ? length : 0);
        if (field.getType() == FieldDescriptor.Type.MESSAGE && depth < DEPTH_MAX) {
            values = count(in, field.getMessageType(), depth + 1, values);
        }
        in.skipRawBytes(in.getBytesUntilLimit());
        in.popLimit(outer);
        return values;
    }
}
