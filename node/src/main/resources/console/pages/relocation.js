// The tablet of a queue, and its way to another.
import { call } from '../api.js';
import { bytes } from '../format.js';
import { action } from '../forms.js';
import { useLoad } from '../load.js';
import { badge, card, facts, loadBar, loaded, table } from '../parts.js';

/** @typedef {{tablets: Api.TabletStatus[], placement: Api.DescribePlacementResponse}} Layout */

/** @param {Api.Relocation | undefined} relocation */
const isRunning = (relocation) => relocation?.state === 'RELOCATION_STATE_RUNNING';

/** @param {Api.Relocation} relocation */
const copied = ({ copiedBytes, totalBytes }) => [
  loadBar(Math.min(1, Number(copiedBytes) / (Number(totalBytes) || 1))),
  ` ${bytes(copiedBytes)} of ${bytes(totalBytes)}`,
];

/**
 * For the page of the cluster; nothing unless one runs.
 * @param {Api.Relocation | undefined} relocation
 */
export const runningRelocation = (relocation) =>
  relocation &&
  isRunning(relocation) &&
  card(
    'Relocation',
    table([relocation], {
      Queue: (one) => one.queueName,
      Account: (one) => one.account,
      From: (one) => `tablet ${one.fromTabletId}`,
      To: (one) => `tablet ${one.toTabletId}`,
      Copied: copied,
      State: (one) => one.detail,
    }),
  );

/**
 * A key that may not see the cluster sees only the tablet.
 * @param {{queue: Api.ResourceSummary, cluster: {data?: Layout}}} props
 */
export function QueueTablet({ queue, cluster: { data: cluster } }) {
  const last = cluster?.placement.relocation;
  const own = last && queue.arn.endsWith(`:${last.account}:${last.queueName}`) ? last : undefined;
  const read = () => call('Queue/GetQueueAttributes', { queueUrl: queue.name, withPlacement: true });
  const found = useLoad(read, [own?.number, own?.state]);
  const placement = found.data?.placement;
  return card(
    'Tablet',
    loaded(found, () =>
      facts({
        Tablet: placement
          ? `${placement.tabletId} (${placement.dedicated ? 'dedicated' : 'shared'})`
          : 'unknown while the catalog does not answer',
        Relocation: own && outcome(own),
        Copied: own && isRunning(own) && copied(own),
      }),
    ),
    isRunning(own) ? cancel(queue) : cluster && placement && relocate(queue, targets(placement, cluster)),
  );
}

/** @param {Api.Relocation} relocation */
function outcome(relocation) {
  if (isRunning(relocation)) return [badge('warn', `to tablet ${relocation.toTabletId}`), ` ${relocation.detail}`];
  return relocation.state === 'RELOCATION_STATE_CANCELLED' && [badge('muted', 'cancelled'), ` ${relocation.detail}`];
}

/**
 * @param {Api.QueuePlacement} placement
 * @param {Layout} cluster
 * @returns {Record<string, string>}
 */
function targets({ tabletId: present, dedicated }, { tablets, placement: { owners } }) {
  const others = tablets.filter(({ tabletId }) => tabletId && tabletId !== present && !owners[tabletId]);
  return Object.fromEntries([
    dedicated ? ['shared', 'the shared tablet with the fewest resources'] : ['dedicated', 'a tablet of its own'],
    ...others.map(({ tabletId }) => [`t${tabletId}`, `shared tablet ${tabletId}`]),
  ]);
}

/**
 * @param {Api.ResourceSummary} queue
 * @param {Record<string, string>} options
 */
const relocate = ({ name, arn }, options) =>
  action('Relocate', {
    title: `Relocate ${name}`,
    fields: { to: { label: 'To', options } },
    effect: (_, { to }) => `Its messages will be copied to ${options[to]}. Calls go on, but may be slower.`,
    run: async ({ to }) => {
      const target = to.startsWith('t') ? { tabletId: Number(to.slice(1)) } : { [to]: true };
      const { relocation } = await call('Placement/RelocateQueue', { queue: arn, ...target });
      return relocation ? 'it has begun.' : 'it is there already.';
    },
  });

/** @param {Api.ResourceSummary} queue */
const cancel = ({ name, arn }) =>
  action('Cancel relocation', {
    title: `Cancel the relocation of ${name}`,
    effect: () => 'The queue will stay on its tablet, unless the relocation is in its last step.',
    run: async () => {
      const { relocation } = await call('Placement/CancelRelocation', { queue: arn });
      return relocation ? 'it is asked to end.' : 'it had ended already.';
    },
  });
