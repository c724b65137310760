// What fills the disks: the largest resources of all accounts, and the accounts beside their quotas.
import { ApiError, call } from '../api.js';
import { bytes, count, duration, some } from '../format.js';
import { useLoad } from '../load.js';
import { badge, card, heading, hint, link, loaded, notice, pager, resourceLink, table } from '../parts.js';
import { here } from '../route.js';
import { limitBar, limitOf, nearestLimit, size, sizeNote } from '../sizes.js';

const LARGEST = 20;
const KINDS_WITH_PAGES = ['queue', 'topic', 'stream'];

/** @param {import('../route.js').Route} route */
export function Storage({ query: { account, page } }) {
  const caller = useLoad(() => call('Identity/GetCallerIdentity', {}), [], false);
  const largest = useLoad(() => call('Account/ListLargestResources', { account, limit: LARGEST }), [account]);
  const accounts = useLoad(() => visibleAccounts(page), [page]);
  return [
    heading('Storage'),
    card(
      account ? `Largest resources of ${account}` : 'Largest resources',
      loaded(largest, ({ resources, incomplete }) => [
        resourceTable(resources, caller.data?.account),
        sizeNote(resources),
        incomplete &&
          notice('warn', "A tablet did not answer, or resources beyond the cluster's 10,000 largest are left out."),
      ]),
      account && link(here({ account: '' }), 'All accounts'),
    ),
    card(
      'Accounts',
      loaded(accounts, (found) => [
        accountTable(found.accounts),
        sizeNote(found.accounts),
        found.incomplete && notice('warn', 'A tablet did not answer, so sizes may be too low or old.'),
        pager(found.nextToken),
        hint(
          found.effectiveDefaultQuota && `Default quota: ${quotaText(found.effectiveDefaultQuota)}. `,
          'Sizes are those on one replica, without the tier. To change a quota, run sluice account set.',
        ),
      ]),
    ),
  ];
}

/**
 * A key that may not list accounts sees its own.
 * @param {string | undefined} page
 */
async function visibleAccounts(page) {
  try {
    return await call('Account/ListAccounts', { nextToken: page });
  } catch (error) {
    if (!(error instanceof ApiError && error.status === 403)) throw error;
    const { account, incomplete } = await call('Account/DescribeAccount', {});
    return { accounts: account ? [account] : [], incomplete, nextToken: '', effectiveDefaultQuota: undefined };
  }
}

/**
 * @param {Api.ResourceUsage[]} resources
 * @param {string | undefined} ownAccount the other pages show only its resources
 */
const resourceTable = (resources, ownAccount) =>
  table(
    resources,
    {
      Name: ({ kind, account, name }) =>
        account === ownAccount && KINDS_WITH_PAGES.includes(kind) ? resourceLink(kind, name) : name || '–',
      Kind: (one) => one.kind,
      Account: (one) => one.account,
      '#Size': size,
      '#Messages': (one) => count(one.messages),
      '#Oldest': (one) => duration(one.ageMillis),
      '#Growth': (one) => growth(Math.round(one.growthBytesPerSecond)),
      Limit: (one) => limitBar(nearestLimit(one)),
    },
    hint('Nothing is stored.'),
  );

/** @param {number} perSecond */
const growth = (perSecond) => (perSecond ? `${perSecond > 0 ? '+' : '−'}${bytes(Math.abs(perSecond))}/s` : '–');

/** @param {Api.AccountUsage[]} accounts */
const accountTable = (accounts) =>
  table(
    accounts,
    {
      Account: ({ account, overQuota }) => [
        link(here({ account }), account),
        ' ',
        overQuota && badge('bad', 'writes refused'),
      ],
      '#Size': size,
      'Quota on bytes': (one) => limitBar(limitOf(one.bytes, one.effectiveQuota?.bytes, bytes)),
      '#Resources': (one) => count(one.resources),
      'Quota on resources': (one) => limitBar(limitOf(one.resources, one.effectiveQuota?.resources)),
      '#Pipes': (one) => usedOf(one.pipes, one.effectiveQuota?.pipes),
      '#Shards': (one) => usedOf(one.shards, one.effectiveQuota?.shards),
      '#Dedicated tablets': (one) => usedOf(one.dedicatedTablets, one.effectiveQuota?.dedicatedTablets),
      'Other limits': ({ effectiveQuota: quota }) =>
        quotaText({ longPolls: quota?.longPolls, queueBytes: quota?.queueBytes, queueMessages: quota?.queueMessages }),
    },
    hint('No account has resources or a quota.'),
  );

/**
 * @param {string} used
 * @param {string | undefined} limit may be 0, which allows none
 */
const usedOf = (used, limit) => (limit === undefined ? count(used) : `${count(used)} of ${count(limit)}`);

/** @param {Partial<Api.AccountQuota>} [quota] the limits that hold */
const quotaText = ({
  bytes: stored = '0',
  resources = '0',
  longPolls = '0',
  queueBytes = '0',
  queueMessages = '0',
  pipes,
  shards,
  dedicatedTablets,
} = {}) =>
  [
    Number(stored) && bytes(stored),
    Number(resources) && some(resources, 'resource'),
    pipes && some(pipes, 'pipe'),
    shards && some(shards, 'shard'),
    dedicatedTablets && some(dedicatedTablets, 'dedicated tablet'),
    Number(longPolls) && `${some(longPolls, 'long poll')} on each node`,
    Number(queueBytes) && `${bytes(queueBytes)} in a new queue`,
    Number(queueMessages) && `${some(queueMessages, 'message')} in a new queue`,
  ]
    .filter(Boolean)
    .join(', ') || 'none';
