// Nodes, disks, tablets and backups.
import { call } from '../api.js';
import { bytes, count, duration, some } from '../format.js';
import { action } from '../forms.js';
import { badge, buttons, card, empty, heading, link, loadBar, loaded, notice, table, time } from '../parts.js';
import { href } from '../route.js';
import { runningRelocation } from './relocation.js';

/** @typedef {import('../load.js').Loading<Awaited<ReturnType<typeof readCluster>>>} ClusterState */

/**
 * The HTTP addresses that were last seen.
 * @type {string[]}
 */
let addresses = [];

export async function readCluster() {
  const [{ nodes }, { tablets }, placement, { keys }] = await Promise.all([
    call('Admin/ListNodes', {}),
    call('Admin/ListTablets', {}),
    call('Placement/DescribePlacement', {}),
    call('Encryption/ListEncryptionKeys', {}),
  ]);
  addresses = nodes.map((node) => node.httpAddress);
  return { nodes, tablets, placement, keys };
}

/** Links to this view on the other nodes. */
export const otherConsoles = () =>
  addresses.length > 1 && [
    'Or use another: ',
    addresses
      .filter((address) => address !== location.host)
      .map((address) => [link(`${location.protocol}//${address}/${location.hash}`, address), ' ']),
  ];

const storageLink = () => [' ', link(href(['storage']), 'See what fills the disks')];

/**
 * As in the alert SluiceDiskLow, which fires before a node refuses data.
 * @param {Api.NodeStatus} node
 */
const isLowOnSpace = ({ diskLow, diskBytes, diskFreeBytes }) =>
  !diskLow && Number(diskBytes) > 0 && Number(diskFreeBytes) < Math.max(2 ** 30, Number(diskBytes) / 20);

/**
 * The health of the cluster in one line.
 * @param {ClusterState} cluster
 * @param {boolean} evenIfGood
 */
export function health({ data, error }, evenIfGood) {
  if (!data)
    return error && error.status !== 403 && notice('bad', `The state of the cluster is unknown. ${error.message}`);
  const { nodes, tablets } = data;
  const down = nodes.filter((node) => !node.reachable);
  const problems = [
    ...down.map((node) => `${node.nodeId} is down`),
    ...nodes.filter((node) => node.diskLow).map((node) => `the disk of ${node.nodeId} is nearly full`),
    ...nodes
      .filter((node) => node.unfitToLead)
      .map((node) => (node.slowDisk ? `the disk of ${node.nodeId} is slow` : `${node.nodeId} is unfit to lead`)),
    ...tablets.filter((tablet) => !tablet.leaderNodeId).map((tablet) => `tablet ${tablet.tabletId} has no leader`),
  ];
  const up = `${nodes.length - down.length} of ${some(nodes.length, 'node')} up`;
  return problems.length
    ? notice('bad', `${up}: ${problems.join(', ')}.`, nodes.some((node) => node.diskLow) && storageLink())
    : evenIfGood && notice('good', `Healthy: ${up}, and every tablet has a leader.`);
}

/** @param {{cluster: ClusterState}} props */
export function Cluster({ cluster }) {
  return [
    heading('Cluster'),
    loaded(cluster, ({ nodes, tablets, placement, keys }) => [
      placement.warnings.map((warning) => notice('warn', warning)),
      nodes
        .filter((node) => node.unfitToLead)
        .map(({ nodeId, unfitToLead }) =>
          notice('warn', `${nodeId} leads only where no other node can, because ${unfitToLead}.`),
        ),
      nodes
        .filter(isLowOnSpace)
        .map(({ nodeId, diskFreeBytes }) =>
          notice('warn', `The disk of ${nodeId} has only ${bytes(diskFreeBytes)} free.`, storageLink()),
        ),
      card('Nodes', nodeTable(nodes, placement.zones)),
      placement.moves.length > 0 && card('Moves', moveTable(placement.moves)),
      runningRelocation(placement.relocation),
      card(
        'Tablets',
        table(tablets, {
          Tablet: ({ tabletId }) => {
            const owner = tabletId ? placement.owners[tabletId] : 'catalog';
            return owner ? `${tabletId} (${owner})` : tabletId;
          },
          Replicas: (tablet) => tablet.replicas.map((one) => [replica(one, tablet.leaderNodeId), ' ']),
          '#Resources': (tablet) => count(tablet.resources),
          '#Term': (tablet) => count(tablet.term),
          '#Format': (tablet) => tablet.format,
          Actions: ({ tabletId, leaderNodeId, replicas }) =>
            nodes.length > 1 &&
            buttons(
              action('Move leader', {
                title: `Move the leader of tablet ${tabletId}`,
                fields: {
                  nodeId: {
                    label: 'To',
                    options: Object.fromEntries(
                      replicas
                        .filter((node) => node.reachable && node.nodeId !== leaderNodeId)
                        .map(({ nodeId }) => [nodeId, nodeId]),
                    ),
                  },
                },
                run: ({ nodeId }) => call('Admin/TransferLeader', { tabletId, nodeId }),
              }),
            ),
        }),
      ),
      card(
        'Encryption at rest',
        table(
          keys.filter((key) => key.state !== 'unused'),
          { Key: (key) => key.keyId, State: (key) => key.state, 'Missing on': (key) => key.missingOn.join(', ') },
          empty('Nothing on disk is encrypted, whatever queues and streams say.', 'encryption activate'),
        ),
      ),
      card(
        'Backups',
        table(
          nodes.filter((node) => Number(node.lastBackupMillis)),
          {
            'Newest restore point': (node) => time(node.lastBackupMillis),
            Age: (node) => duration(Date.now() - Number(node.lastBackupMillis)),
            'Read from': (node) => node.nodeId,
          },
          empty('No running node knows of a backup.', 'backup create /var/backups/sluice'),
        ),
      ),
    ]),
  ];
}

/** @param {Api.ReplicaMove[]} moves */
const moveTable = (moves) =>
  table(moves, {
    Tablet: (move) => move.tabletId,
    From: (move) => move.fromNodeId || '–',
    To: (move) => move.toNodeId || '–',
    Copied: ({ toNodeId, copiedBytes, totalBytes }) =>
      toNodeId && [
        loadBar(Number(copiedBytes) / (Number(totalBytes) || 1)),
        ` ${bytes(copiedBytes)} of ${bytes(totalBytes)}`,
      ],
    State: (move) => move.state,
  });

/**
 * @param {Api.NodeStatus[]} nodes
 * @param {Record<string, string>} zones
 */
const nodeTable = (nodes, zones) =>
  table(nodes, {
    Node: ({ nodeId }) => (zones[nodeId] ? `${nodeId} (${zones[nodeId]})` : nodeId),
    State: (node) =>
      !node.reachable
        ? badge('bad', 'down')
        : node.draining
          ? badge('warn', 'drained')
          : node.unfitToLead
            ? badge('warn', node.slowDisk ? 'slow disk' : 'unfit to lead')
            : node.warmingUp
              ? badge('warn', 'warming up')
              : badge('good', node.memberState.toLowerCase()),
    gRPC: (node) => node.grpcAddress,
    Version: (node) => node.version,
    Disk: (node) =>
      Number(node.diskBytes) > 0 && [
        loadBar(1 - Number(node.diskFreeBytes) / Number(node.diskBytes), node.diskLow ? 'bad' : undefined),
        ` ${bytes(node.diskFreeBytes)} free`,
        Number(node.garbageBytes) > 0 && `, ${bytes(node.garbageBytes)} garbage`,
      ],
    '#Leads': (node) => (node.reachable ? `${node.tabletsLed} of ${node.tabletsHeld}` : '–'),
    '#Up for': (node) => duration(node.uptimeMillis),
    Actions: ({ nodeId, draining, tabletsLed }) =>
      nodes.length > 1 &&
      buttons(
        action(draining ? 'Undrain' : 'Drain', {
          title: `${draining ? 'Undrain' : 'Drain'} ${nodeId}`,
          effect: () =>
            draining
              ? 'It will lead tablets again.'
              : `It will hand over the lead of ${some(tabletsLed, 'tablet')}, and keep its data.`,
          run: () =>
            call('Admin/DrainNode', { nodeId, undrain: draining }).then(({ transferred }) =>
              draining ? undefined : `it handed over the lead of ${some(transferred, 'tablet')}.`,
            ),
        }),
      ),
  });

/**
 * @param {Api.TabletStatus['replicas'][0]} status
 * @param {string} leader
 */
function replica({ nodeId, reachable, lagEntries }, leader) {
  if (!reachable) return badge('bad', `${nodeId} down`);
  if (Number(lagEntries) > 1000) return badge('warn', `${nodeId}: ${count(lagEntries)} behind`);
  return nodeId === leader ? badge('good', `${nodeId} leads`) : badge('muted', nodeId);
}
