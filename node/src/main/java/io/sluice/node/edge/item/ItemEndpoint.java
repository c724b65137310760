package io.sluice.node.edge.item;

import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.ItemServiceGrpc;
import io.sluice.node.edge.resource.ServiceBinder;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.item.ItemAction;

/** Serves {@code ItemService}. Never blocks. */
public record ItemEndpoint(ServiceParts parts) implements ServiceEndpoint {
    @Override
    public ServerServiceDefinition bindService() {
        ItemRouting routing = new ItemRouting(parts);
        TableOperations tables = new TableOperations(routing);
        SettingOperations settings = new SettingOperations(routing);
        ItemReads reads = new ItemReads(routing);
        ItemWrites writes = new ItemWrites(routing);
        ServiceBinder service = parts.binder(ItemServiceGrpc.getServiceDescriptor(), ResourceKind.ITEMS);
        service.unary(ItemServiceGrpc.getCreateTableMethod(), tables::create);
        service.unary(ItemServiceGrpc.getDescribeTableMethod(), tables::describe);
        service.unary(ItemServiceGrpc.getUpdateTableMethod(), tables::update);
        service.unary(ItemServiceGrpc.getDeleteTableMethod(), tables::delete);
        service.unary(ItemServiceGrpc.getListTablesMethod(), tables::list);
        service.unary(ItemServiceGrpc.getUpdateContinuousBackupsMethod(), settings::updateBackups);
        service.unary(ItemServiceGrpc.getDescribeContinuousBackupsMethod(), settings::describeBackups);
        service.unary(ItemServiceGrpc.getUpdateTimeToLiveMethod(), settings::updateTimeToLive);
        service.unary(ItemServiceGrpc.getDescribeTimeToLiveMethod(), settings::describeTimeToLive);
        service.unary(ItemServiceGrpc.getTagResourceMethod(), settings::tag);
        service.unary(ItemServiceGrpc.getUntagResourceMethod(), settings::untag);
        service.unary(ItemServiceGrpc.getListTagsOfResourceMethod(), settings::listTags);
        service.unary(ItemServiceGrpc.getGetItemMethod(), reads::get);
        service.unary(ItemServiceGrpc.getQueryMethod(), reads::query);
        service.unary(ItemServiceGrpc.getScanMethod(), reads::scan);
        service.unary(
                ItemServiceGrpc.getPutItemMethod(), (call, request) -> writes.write(call, ItemAction.PUT, request));
        service.unary(
                ItemServiceGrpc.getUpdateItemMethod(),
                (call, request) -> writes.write(call, ItemAction.UPDATE, request));
        service.unary(
                ItemServiceGrpc.getDeleteItemMethod(),
                (call, request) -> writes.write(call, ItemAction.DELETE, request));
        service.unary(ItemServiceGrpc.getTransactWriteItemsMethod(), writes::transact);
        return service.build();
    }
}
