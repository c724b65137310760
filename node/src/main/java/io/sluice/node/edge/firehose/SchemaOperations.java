package io.sluice.node.edge.firehose;

import io.sluice.api.v1.ConversionSchema;
import io.sluice.api.v1.DeliveryDestination;
import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.api.v1.FormatConversion;
import io.sluice.api.v1.ListSchemasResponse;
import io.sluice.api.v1.PutSchemaRequest;
import io.sluice.api.v1.PutSchemaResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.stream.DestinationRules;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.OwnedPipe;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * The schemas that stand for tables of Glue. A delivery stream has a copy of its columns in each version of its
 * settings, because a repeated plan must write the same rows.
 */
record SchemaOperations(PipeResources resources, DestinationRules destinations) {
    private static final Pattern NAME = Pattern.compile("[\\w-]{1,128}\\.[\\w-]{1,128}");

    /** The delivery streams come first, so that a call that breaks off still leaves a change for {@code apply}. */
    CompletableFuture<PutSchemaResponse> put(ApiCall call, PutSchemaRequest request) {
        String name = request.getSchemaName();
        String columns = request.getColumns();
        StreamErrors.require(
                NAME.matcher(name).matches(),
                "A schema's name has the form DATABASE.TABLE, of letters, digits, hyphens and underscores.");
        if (!columns.isEmpty()) {
            destinations.checkColumns(columns);
        }
        ResourceName scope = new ResourceName(ResourceKind.DELIVERY_STREAM, call.account(), name);
        CallId id = resources.routing().id(call, request.getRequestId(), ApiOperation.PUT_SCHEMA, scope);
        CompletableFuture<List<OwnedPipe>> listed = resources.list(call, ResourceKind.DELIVERY_STREAM);
        CompletableFuture<?> stored = request.getDryRun()
                ? listed
                : listed.thenCompose(all -> Futures.each(
                                columns.isEmpty() ? List.<OwnedPipe>of() : all,
                                one -> resources
                                        .findPermitted(call, one.id())
                                        .thenCompose(found -> follow(call, found, request))))
                        .thenCompose(done -> resources.execute(
                                call, scope, id.only(), new ConsumerCommand.PutSchema(call.account(), name, columns)));
        return stored.thenApply(done -> PutSchemaResponse.getDefaultInstance());
    }

    private CompletableFuture<Reply> follow(ApiCall call, OwnedPipe found, PutSchemaRequest request) {
        DeliveryStreamDescription settings = DeliveryStreams.settings(found);
        ConversionSchema schema = conversion(settings.getDestinations(0)).getSchemaConfiguration();
        if (!nameOf(schema).equals(request.getSchemaName())
                || schema.getColumns().equals(request.getColumns())) {
            return CompletableFuture.completedFuture(Reply.Done.DONE);
        }
        return resources.update(
                call,
                found,
                "",
                found.resource().current().version(),
                settings.toBuilder()
                        .setDestinations(0, with(settings.getDestinations(0), request.getColumns()))
                        .build());
    }

    CompletableFuture<ListSchemasResponse> list(ApiCall call) {
        return resources
                .routing()
                .permit(call, new ResourceName(ResourceKind.DELIVERY_STREAM, call.account(), "*"))
                .thenCompose(allowed -> read(call))
                .thenApply(all ->
                        ListSchemasResponse.newBuilder().putAllSchemas(all).build());
    }

    /** Fills in the columns of the schema that a destination names, unless it has some. */
    CompletableFuture<DeliveryDestination> withColumns(ApiCall call, DeliveryDestination destination) {
        ConversionSchema schema = conversion(destination).getSchemaConfiguration();
        if (!conversion(destination).getEnabled() || !schema.getColumns().isEmpty()) {
            return CompletableFuture.completedFuture(destination);
        }
        StreamErrors.require(
                schema.getVersionId().matches("|LATEST"), "Sluice supports only the VersionId LATEST of a schema.");
        return read(call)
                .thenApply(all -> with(
                        destination,
                        Optional.ofNullable(all.get(nameOf(schema)))
                                .orElseThrow(() -> StreamErrors.invalid("There is no schema " + nameOf(schema)
                                        + ". Sluice has no Glue: store the table's columns"
                                        + " with `sluice firehose schema` or `sluice apply`."))));
    }

    private CompletableFuture<Map<String, String>> read(ApiCall call) {
        return resources
                .routing()
                .query(call, TabletId.CATALOG, new ConsumerQuery.ListSchemas(call.account()))
                .thenApply(reply -> ((ConsumerReply.Schemas) reply).schemas());
    }

    private static FormatConversion conversion(DeliveryDestination destination) {
        return destination.getExtendedS3DestinationDescription().getDataFormatConversionConfiguration();
    }

    private static String nameOf(ConversionSchema schema) {
        return schema.getDatabaseName() + "." + schema.getTableName();
    }

    private static DeliveryDestination with(DeliveryDestination destination, String columns) {
        DeliveryDestination.Builder changed = destination.toBuilder();
        changed.getExtendedS3DestinationDescriptionBuilder()
                .getDataFormatConversionConfigurationBuilder()
                .getSchemaConfigurationBuilder()
                .setColumns(columns);
        return changed.build();
    }
}
