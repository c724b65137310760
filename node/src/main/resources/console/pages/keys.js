// Access keys.
import { call } from '../api.js';
import { action } from '../forms.js';
import { useLoad } from '../load.js';
import { buttons, card, clipped, empty, facts, heading, loaded, notice, pager, table, time } from '../parts.js';

const FIELDS = {
  name: { label: 'Name', required: true },
  account: { label: 'Account', example: 'your own' },
  allow: { label: 'Allowed actions (sluice:* to administer)', value: 'sqs:*, sns:*, kinesis:*' },
  on: { label: 'On these ARNs', value: '*' },
};

/** @param {import('../route.js').Route} route */
export function Keys({ query: { page } }) {
  const list = () => call('Admin/ListAccessKeys', { nextToken: page, maxResults: 100 });
  const found = useLoad(list, [page]);
  return [
    heading(
      'Access keys',
      action('Create', {
        title: 'Create an access key',
        style: 'primary',
        fields: FIELDS,
        showsResult: true,
        run: create,
      }),
    ),
    card(
      '',
      loaded(found, ({ keys, nextToken }) => [
        table(
          keys,
          {
            Name: (key) => key.name,
            Id: (key) => clipped(key.keyId),
            Account: (key) => key.account,
            Allows: (key) => `${key.actions.join(', ')} on ${key.resources.join(', ')}`,
            'Last used': (key) => time(key.lastUsedTimestamp),
            Actions: ({ keyId, name, lastUsedTimestamp }) =>
              buttons(
                action('Delete', {
                  title: `Delete the key ${name}`,
                  style: 'bad',
                  read: async () =>
                    Number(
                      (await list()).keys.find((key) => key.keyId === keyId)?.lastUsedTimestamp ?? lastUsedTimestamp,
                    ),
                  effect: (usedMillis) =>
                    'Programs with this key will be refused. ' +
                    (usedMillis
                      ? `It was last used at ${new Date(usedMillis).toLocaleString('sv')}.`
                      : 'No use of it is recorded.'),
                  run: () => call('Admin/DeleteAccessKey', { keyId }),
                }),
              ),
          },
          empty('No key was created yet.', "key create app --allow 'sqs:*'"),
        ),
        pager(nextToken),
      ]),
    ),
  ];
}

/**
 * @param {Record<string, string>} values
 * @param {import('../action.js').Attempt<unknown>} attempt
 */
async function create({ name, account, allow, on }, { change }) {
  const [actions, resources] = [allow, on].map((list) => list.split(/[\s,]+/).filter(Boolean));
  const { key, secret } = await change('Admin/CreateAccessKey', { name, account, actions, resources });
  return [notice('warn', 'Copy the secret now. It is not shown again.'), facts({ Id: key?.keyId, Secret: secret })];
}
