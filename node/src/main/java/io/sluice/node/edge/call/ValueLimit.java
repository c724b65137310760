package io.sluice.node.edge.call;

import com.google.protobuf.Message;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.CallMemory;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.ProtobufValues;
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
            if (ProtobufValues.areTooMany(bytes, ((Message) empty).getDescriptorForType())) {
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
}
