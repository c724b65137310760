package io.sluice.objects;

/** The keys in a tier. Each cluster has a folder, named by its id. */
public final class TierLayout {
    /** Has a file for each cluster and location of its backups, which tells what these need. */
    public static final String HOLDS = "holds";

    private TierLayout() {}

    /** The cluster in whose folder an object is. */
    public static String folderOf(String object) {
        return object.substring(0, object.indexOf('/'));
    }

    /** Has a marker of each node, and the keys below. No id of a node begins with a dot. */
    public static String markers(String cluster) {
        return cluster + "/nodes";
    }

    /** Written when a node takes the store for the cluster's, and at no other time. */
    public static String identity(String cluster) {
        return markers(cluster) + "/.cluster";
    }

    /** Exists if the cluster's objects were moved to another store, and names that. */
    public static String moved(String cluster) {
        return markers(cluster) + "/.moved";
    }

    /** Exists if another cluster has adopted the folder, and names it. */
    public static String owner(String cluster) {
        return markers(cluster) + "/.owner";
    }

    /** Has a lease of each cluster that reads the folder. */
    public static String leases(String cluster) {
        return markers(cluster) + "/.leases";
    }

    /** When a lease ends, in epoch milliseconds. One that cannot be read never does. */
    public static long leaseEndMillis(String lease) {
        return lease.matches("\\d{1,18}") ? Long.parseLong(lease) : Long.MAX_VALUE;
    }
}
