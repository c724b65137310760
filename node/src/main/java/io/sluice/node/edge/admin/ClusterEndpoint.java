package io.sluice.node.edge.admin;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.AddNodeRequest;
import io.sluice.api.v1.AddNodeResponse;
import io.sluice.api.v1.ClusterServiceGrpc;
import io.sluice.api.v1.FinalizeUpgradeRequest;
import io.sluice.api.v1.FinalizeUpgradeResponse;
import io.sluice.api.v1.MoveNodeRequest;
import io.sluice.api.v1.MoveNodeResponse;
import io.sluice.api.v1.NodeLocation;
import io.sluice.api.v1.RemoveNodeRequest;
import io.sluice.api.v1.RemoveNodeResponse;
import io.sluice.api.v1.ReplaceNodeRequest;
import io.sluice.api.v1.ReplaceNodeResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.cluster.MemberAdministration;
import io.sluice.node.cluster.MemberChanges;
import io.sluice.node.cluster.placement.PlacementAdministration;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.NodeAddress;
import java.net.URI;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Serves ClusterService. */
public record ClusterEndpoint(
        MemberAdministration administration, PlacementAdministration placement, AdminBinder binder, Executor executor)
        implements BindableService {
    private static final int FIRST_PORT = 4565;
    private static final int PORT_MAX = 65_535;

    /** A host name or an IPv4 address. */
    private static final Pattern HOST = Pattern.compile("(?=.{1,253}$)[A-Za-z0-9][A-Za-z0-9.-]*");

    @Override
    public ServerServiceDefinition bindService() {
        var service = ServerServiceDefinition.builder(ClusterServiceGrpc.getServiceDescriptor());
        binder.blocking(service, ClusterServiceGrpc.getAddNodeMethod(), executor, this::add);
        binder.blocking(service, ClusterServiceGrpc.getRemoveNodeMethod(), executor, this::remove);
        binder.blocking(service, ClusterServiceGrpc.getReplaceNodeMethod(), executor, this::replace);
        binder.blocking(service, ClusterServiceGrpc.getMoveNodeMethod(), executor, this::move);
        binder.blocking(service, ClusterServiceGrpc.getFinalizeUpgradeMethod(), executor, this::finalizeUpgrade);
        return service.build();
    }

    private AddNodeResponse add(ApiCall call, AddNodeRequest request) {
        NodeId node = AdminBinder.node(request.getNode().getNodeId()).orThrow();
        NodeAddress address =
                merged(request.getNode(), new NodeAddress(node, "", FIRST_PORT, FIRST_PORT + 1, FIRST_PORT + 2));
        return AddNodeResponse.newBuilder()
                .setEpoch(change(call, now -> now.add(address)))
                .build();
    }

    private RemoveNodeResponse remove(ApiCall call, RemoveNodeRequest request) {
        NodeId node = AdminBinder.node(request.getNodeId()).orThrow();
        return RemoveNodeResponse.newBuilder()
                .setEpoch(change(call, now -> {
                    Membership next = now.remove(node);
                    if (!next.equals(now.current())) {
                        placement.checkRemoval(node, now, call.deadlineNanos());
                    }
                    return next;
                }))
                .build();
    }

    private ReplaceNodeResponse replace(ApiCall call, ReplaceNodeRequest request) {
        return ReplaceNodeResponse.newBuilder()
                .setEpoch(change(call, now -> now.replace(changed(request.getNode(), now))))
                .build();
    }

    private MoveNodeResponse move(ApiCall call, MoveNodeRequest request) {
        return MoveNodeResponse.newBuilder()
                .setEpoch(change(call, now -> now.move(changed(request.getNode(), now))))
                .build();
    }

    private FinalizeUpgradeResponse finalizeUpgrade(ApiCall call, FinalizeUpgradeRequest request) {
        return FinalizeUpgradeResponse.newBuilder()
                .setFormat(administration.finalizeUpgrade(call.deadlineNanos()))
                .build();
    }

    private long change(ApiCall call, Function<MemberChanges, Membership> decision) {
        return administration.change(decision, call.deadlineNanos()).epoch();
    }

    private static NodeAddress changed(NodeLocation given, MemberChanges now) {
        return merged(
                given, now.member(AdminBinder.node(given.getNodeId()).orThrow()).address());
    }

    private static NodeAddress merged(NodeLocation given, NodeAddress before) {
        String host = given.getHost().isEmpty() ? before.host() : given.getHost();
        if (!HOST.matcher(host).matches() || URI.create("//" + host).getHost() == null) {
            throw new ApiFailure(AdminBinder.invalid("The host must be a host name or an IPv4 address."));
        }
        return new NodeAddress(
                before.node(),
                host,
                port(given.getGrpcPort(), before.grpcPort()),
                port(given.getHttpPort(), before.httpPort()),
                port(given.getPeerPort(), before.peerPort()));
    }

    private static int port(int given, int before) {
        if (given < 0 || given > PORT_MAX) {
            throw new ApiFailure(AdminBinder.invalid("Port " + given + " is not between 1 and " + PORT_MAX + "."));
        }
        return given == 0 ? before : given;
    }
}
