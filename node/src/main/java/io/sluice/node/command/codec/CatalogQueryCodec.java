package io.sluice.node.command.codec;

import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.Query;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.record.v1.CatalogGetMembersQuery;
import io.sluice.record.v1.CatalogResourceQuery;
import io.sluice.record.v1.DescribeClusterQuery;
import io.sluice.record.v1.FindHeirQuery;
import io.sluice.record.v1.FindKeyQuery;
import io.sluice.record.v1.ListKeysQuery;
import io.sluice.record.v1.ListNamesQuery;
import io.sluice.record.v1.ListSourcesQuery;
import io.sluice.record.v1.LocateQuery;
import io.sluice.record.v1.QueryRecord;

/** Encodes {@link CatalogQuery}. */
final class CatalogQueryCodec {
    private CatalogQueryCodec() {}

    static QueryRecord toRecord(CatalogQuery query) {
        return query.accept(ToRecord.INSTANCE, QueryRecord.newBuilder());
    }

    static Query fromRecord(QueryRecord record) {
        return switch (record.getQueryCase()) {
            case LOCATE ->
                new CatalogQuery.Locate(new ResourceName(
                        ResourceKind.of(record.getLocate().getKind()),
                        record.getLocate().getAccount(),
                        record.getLocate().getName()));
            case LIST_NAMES ->
                new CatalogQuery.ListNames(
                        ResourceKind.of(record.getListNames().getKind()),
                        record.getListNames().getAccount(),
                        record.getListNames().getPrefix(),
                        record.getListNames().getAfter(),
                        record.getListNames().getNamesMax());
            case DESCRIBE_CLUSTER -> new CatalogQuery.DescribeCluster();
            case LIST_SOURCES ->
                new CatalogQuery.ListSources(
                        new ResourceId(record.getListSources().getTarget()),
                        record.getListSources().getAfter(),
                        record.getListSources().getNamesMax());
            case FIND_HEIR -> findReplacement(record.getFindHeir());
            case FIND_KEY, LIST_KEYS -> AccessKeyCodec.fromRecord(record);
            case GET_ID_MASKS ->
                new CatalogQuery.GetIdMasks(
                        new ResourceId(record.getGetIdMasks().getResource()));
            case GET_NAME ->
                new CatalogQuery.GetName(new ResourceId(record.getGetName().getResource()));
            case GET_MEMBERS -> new CatalogQuery.GetMembers();
            default -> throw new IllegalArgumentException("unexpected query " + record.getQueryCase());
        };
    }

    private static Query findReplacement(FindHeirQuery record) {
        return new CatalogQuery.FindReplacement(new ResourceId(record.getNeighbour()), record.getName());
    }

    private enum ToRecord implements CatalogQuery.Rules<QueryRecord.Builder, QueryRecord> {
        INSTANCE;

        @Override
        public QueryRecord findKey(CatalogQuery.FindKey query, QueryRecord.Builder record) {
            return record.setFindKey(FindKeyQuery.newBuilder().setId(query.id()))
                    .build();
        }

        @Override
        public QueryRecord listKeys(CatalogQuery.ListKeys query, QueryRecord.Builder record) {
            return record.setListKeys(
                            ListKeysQuery.newBuilder().setAfter(query.after()).setKeysMax(query.keysMax()))
                    .build();
        }

        @Override
        public QueryRecord locate(CatalogQuery.Locate query, QueryRecord.Builder record) {
            return record.setLocate(LocateQuery.newBuilder()
                            .setKind(query.name().kind().number())
                            .setAccount(query.name().account())
                            .setName(query.name().name()))
                    .build();
        }

        @Override
        public QueryRecord listNames(CatalogQuery.ListNames query, QueryRecord.Builder record) {
            return record.setListNames(ListNamesQuery.newBuilder()
                            .setKind(query.kind().number())
                            .setAccount(query.account())
                            .setPrefix(query.prefix())
                            .setAfter(query.after())
                            .setNamesMax(query.namesMax()))
                    .build();
        }

        @Override
        public QueryRecord describeCluster(CatalogQuery.DescribeCluster query, QueryRecord.Builder record) {
            return record.setDescribeCluster(DescribeClusterQuery.getDefaultInstance())
                    .build();
        }

        @Override
        public QueryRecord listSources(CatalogQuery.ListSources query, QueryRecord.Builder record) {
            return record.setListSources(ListSourcesQuery.newBuilder()
                            .setTarget(query.target().value())
                            .setAfter(query.after())
                            .setNamesMax(query.namesMax()))
                    .build();
        }

        @Override
        public QueryRecord findReplacement(CatalogQuery.FindReplacement query, QueryRecord.Builder record) {
            return record.setFindHeir(FindHeirQuery.newBuilder()
                            .setNeighbour(query.neighbour().value())
                            .setName(query.name()))
                    .build();
        }

        @Override
        public QueryRecord getIdMasks(CatalogQuery.GetIdMasks query, QueryRecord.Builder record) {
            return record.setGetIdMasks(CatalogResourceQuery.newBuilder()
                            .setResource(query.resource().value()))
                    .build();
        }

        @Override
        public QueryRecord getName(CatalogQuery.GetName query, QueryRecord.Builder record) {
            return record.setGetName(CatalogResourceQuery.newBuilder()
                            .setResource(query.resource().value()))
                    .build();
        }

        @Override
        public QueryRecord getMembers(CatalogQuery.GetMembers query, QueryRecord.Builder record) {
            return record.setGetMembers(CatalogGetMembersQuery.getDefaultInstance())
                    .build();
        }
    }
}
