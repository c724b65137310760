package io.sluice.node.machine.work;

/**
 * What applying one entry did to the rows.
 *
 * @param rowsRead lookups and scans, and the rows that the scans visited
 * @param rangesDeleted deletions of ranges, whatever they contain
 * @param bytes approximate heap size of the rows written and of the payloads read
 */
public record Work(long rowsRead, long rowsWritten, long rowsDeleted, long rangesDeleted, long bytes) {
    public static final Work NONE = new Work(0, 0, 0, 0, 0);

    public long rows() {
        return rowsRead + rowsWritten + rowsDeleted;
    }
}
