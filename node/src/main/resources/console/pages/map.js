// What feeds what.
import { call } from '../api.js';
import { count } from '../format.js';
import { filters } from '../forms.js';
import { graph } from '../graph.js';
import { useLoad } from '../load.js';
import { card, empty, heading, hint, loaded, notice } from '../parts.js';
import { href } from '../route.js';

const KINDS = ['topic', 'stream', 'queue'];
const BOXES_MAX = 300;

/** @param {import('../route.js').Route} route */
export function ResourceMap({ query: { search = '' } }) {
  const lists = useLoad(
    () =>
      Promise.all(
        KINDS.flatMap((kind) =>
          ['links', 'backlog'].map(async (order) => ({
            kind,
            order,
            ...(await call('Overview/ListResources', { kind, order, limit: 500 })),
          })),
        ),
      ),
    [],
  );
  return [
    heading('Map'),
    card('', [
      filters({ search: { label: 'Around names that contain', type: 'search' } }),
      loaded(lists, (all) => {
        const { boxes, arrows } = connect(all);
        const near = arrows.filter(({ from, to }) => from.includes(search) || to.includes(search));
        const shown = near.slice(0, BOXES_MAX);
        const ids = new Set(shown.flatMap(({ from, to }) => [from, to]));
        const cut =
          near.length > shown.length ||
          all.some((list) => list.order === 'links' && list.total > list.resources.length);
        return shown.length
          ? [
              cut && notice('warn', 'There are more connections than the map shows.'),
              graph(
                boxes.filter(({ id }) => ids.has(id)),
                shown,
              ),
              hint('Solid lines are subscriptions and pipes, dashed ones carry dead letters, and red ones fail.'),
            ]
          : empty('Nothing is connected here.', 'topic subscribe TOPIC QUEUE');
      }),
    ]),
  ];
}

/** @param {{kind: string, order: string, resources: Api.ResourceSummary[]}[]} lists */
function connect(lists) {
  /** @type {Map<string, import('../graph.js').Box>} */
  const boxes = new Map();
  /** @type {import('../graph.js').Arrow[]} */
  const arrows = [];
  for (const { kind, order, resources } of lists) {
    for (const one of resources) {
      const from = box(kind, one.name);
      boxes.set(from.id, {
        ...from,
        detail: `${kind} · ${count(one.inPerSecond)}/s · ${count(one.backlog)} waiting`,
        tone: one.deadLetterQueue && Number(one.backlog) ? 'warn' : '',
      });
      for (const target of order === 'links' ? one.links : []) {
        const to = box(target.kind, target.name);
        if (!boxes.has(to.id)) boxes.set(to.id, { ...to, tone: target.failing ? 'bad' : 'muted' });
        arrows.push({
          from: from.id,
          to: to.id,
          style: target.failing ? 'bad' : target.type === 'dead letters' ? 'dashed muted' : '',
        });
      }
    }
  }
  return { boxes: [...boxes.values()], arrows };
}

/** @type {(kind: string, name: string) => import('../graph.js').Box} */
const box = (kind, name) => ({
  id: `${kind} ${name}`,
  title: name,
  detail: kind,
  href: KINDS.includes(kind) ? href([`${kind}s`, name]) : kind === 'firehose' ? href([kind]) : undefined,
});
