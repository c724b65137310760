package io.sluice.node.edge.item;

import io.sluice.api.v1.DescribeTableRequest;
import io.sluice.api.v1.DescribeTimeToLiveResponse;
import io.sluice.api.v1.ListTableTagsRequest;
import io.sluice.api.v1.ListTableTagsResponse;
import io.sluice.api.v1.TableBackups;
import io.sluice.api.v1.TableRecovery;
import io.sluice.api.v1.TableTag;
import io.sluice.api.v1.TableTags;
import io.sluice.api.v1.TableTimeToLive;
import io.sluice.api.v1.TagTableRequest;
import io.sluice.api.v1.TagTableResponse;
import io.sluice.api.v1.UntagTableRequest;
import io.sluice.api.v1.UpdateContinuousBackupsRequest;
import io.sluice.api.v1.UpdateContinuousBackupsResponse;
import io.sluice.api.v1.UpdateTimeToLiveRequest;
import io.sluice.api.v1.UpdateTimeToLiveResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.command.ItemReply;
import io.sluice.node.model.item.TableSettings;
import java.util.concurrent.CompletableFuture;

/** Tags, time to live and point-in-time recovery of tables. */
record SettingOperations(ItemRouting routing) {
    private static final int RECOVERY_DAYS_DEFAULT = 35;

    CompletableFuture<TagTableResponse> tag(ApiCall call, TagTableRequest request) {
        return change(
                        call,
                        request.getResourceArn(),
                        request.getRequestId(),
                        new TableEdit().tag(request.getTagsList()))
                .thenApply(settings -> TagTableResponse.getDefaultInstance());
    }

    CompletableFuture<TagTableResponse> untag(ApiCall call, UntagTableRequest request) {
        return change(
                        call,
                        request.getResourceArn(),
                        request.getRequestId(),
                        new TableEdit().untag(request.getTagKeysList()))
                .thenApply(settings -> TagTableResponse.getDefaultInstance());
    }

    CompletableFuture<ListTableTagsResponse> listTags(ApiCall call, ListTableTagsRequest request) {
        return read(call, request.getResourceArn()).thenApply(SettingOperations::tags);
    }

    CompletableFuture<UpdateTimeToLiveResponse> updateTimeToLive(ApiCall call, UpdateTimeToLiveRequest request) {
        TableTimeToLive given = request.getTimeToLiveSpecification();
        TableEdit edit = given.getEnabled()
                ? new TableEdit().set(TableSettings.EXPIRY_ATTRIBUTE, StoredValues.name(given.getAttributeName()))
                : new TableEdit().remove(TableSettings.EXPIRY_ATTRIBUTE);
        return change(call, request.getTableName(), request.getRequestId(), edit)
                .thenApply(settings -> UpdateTimeToLiveResponse.newBuilder()
                        .setTimeToLiveSpecification(given)
                        .build());
    }

    CompletableFuture<DescribeTimeToLiveResponse> describeTimeToLive(ApiCall call, DescribeTableRequest request) {
        return read(call, request.getTableName())
                .thenApply(settings -> settings.find(TableSettings.EXPIRY_ATTRIBUTE))
                .thenApply(attribute -> DescribeTimeToLiveResponse.newBuilder()
                        .setTimeToLiveDescription(TableTimeToLive.newBuilder()
                                .setAttributeName(attribute.orElse(""))
                                .setTimeToLiveStatus(ShownSettings.status(attribute.isPresent())))
                        .build());
    }

    CompletableFuture<UpdateContinuousBackupsResponse> updateBackups(
            ApiCall call, UpdateContinuousBackupsRequest request) {
        TableEdit edit = new TableEdit()
                .set(ShownSettings.RECOVERY, ShownSettings.encode(request.getPointInTimeRecoverySpecification()));
        return change(call, request.getTableName(), "", edit).thenApply(SettingOperations::backups);
    }

    CompletableFuture<UpdateContinuousBackupsResponse> describeBackups(ApiCall call, DescribeTableRequest request) {
        return read(call, request.getTableName()).thenApply(SettingOperations::backups);
    }

    private static ListTableTagsResponse tags(TableSettings settings) {
        TableTags.Builder tags = TableTags.newBuilder();
        settings.tags()
                .forEach((key, value) ->
                        tags.addTags(TableTag.newBuilder().setKey(key).setValue(value)));
        return ListTableTagsResponse.newBuilder().setTags(tags).build();
    }

    private static UpdateContinuousBackupsResponse backups(TableSettings settings) {
        TableRecovery given = ShownSettings.find(settings, ShownSettings.RECOVERY, TableRecovery.parser())
                .orElse(TableRecovery.getDefaultInstance());
        TableRecovery.Builder shown = given.toBuilder()
                .setPointInTimeRecoveryStatus(ShownSettings.status(given.getPointInTimeRecoveryEnabled()));
        if (given.getPointInTimeRecoveryEnabled() && !given.hasRecoveryPeriodInDays()) {
            shown.setRecoveryPeriodInDays(RECOVERY_DAYS_DEFAULT);
        }
        return UpdateContinuousBackupsResponse.newBuilder()
                .setContinuousBackupsDescription(TableBackups.newBuilder()
                        .setContinuousBackupsStatus(ShownSettings.status(false))
                        .setPointInTimeRecoveryDescription(shown))
                .build();
    }

    private CompletableFuture<TableSettings> read(ApiCall call, String table) {
        return routing.describe(call, routing.name(call, table)).thenApply(ItemReply.Configured::settings);
    }

    private CompletableFuture<TableSettings> change(ApiCall call, String table, String requestId, TableEdit edit) {
        String name = routing.name(call, table);
        return routing.execute(
                        call, name, ApiOperation.UPDATE_TABLE, requestId, edit.command(ItemRouting.stored(call, name)))
                .thenApply(reply -> ((ItemReply.Configured) reply).settings());
    }
}
