// The frame around the pages: signing in, the menu, and the notice of a node that is gone.
import { render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { call, hasCredentials, setCredentials } from './api.js';
import { Dialogs } from './dialog.js';
import { inputs, submitted } from './forms.js';
import { useLoad } from './load.js';
import { Cluster, health, otherConsoles, readCluster } from './pages/cluster.js';
import { Firehose } from './pages/firehose.js';
import { Home } from './pages/home.js';
import { Inbox } from './pages/attempts.js';
import { Keys } from './pages/keys.js';
import { List } from './pages/list.js';
import { ResourceMap } from './pages/map.js';
import { Queue } from './pages/queue.js';
import { Storage } from './pages/storage.js';
import { Stream } from './pages/stream.js';
import { Topic } from './pages/topic.js';
import { buttons, heading, hint, html, notice } from './parts.js';
import { currentRoute, href } from './route.js';

const SECTIONS = [
  { id: '', title: 'Home', Page: Home },
  { id: 'queues', title: 'Queues', Page: List, Named: Queue },
  { id: 'topics', title: 'Topics', Page: List, Named: Topic },
  { id: 'streams', title: 'Streams', Page: List, Named: Stream },
  { id: 'firehose', title: 'Firehose', Page: Firehose },
  { id: 'map', title: 'Map', Page: ResourceMap },
  { id: 'inbox', title: 'Mail, SMS, push', Page: Inbox },
  { id: 'cluster', title: 'Cluster', Page: Cluster },
  { id: 'storage', title: 'Storage', Page: Storage },
  { id: 'keys', title: 'Access keys', Page: Keys },
];

function App() {
  const [route, setRoute] = useState(currentRoute);
  const caller = useLoad(() => call('Identity/GetCallerIdentity', {}), []);
  const section = SECTIONS.find(({ id }) => id === route.section) ?? SECTIONS[0];
  useEffect(() => addEventListener('hashchange', () => setRoute(currentRoute())), []);
  useEffect(() => {
    document.title = `${route.name || section.title} · Sluice`;
    document.querySelector('main')?.focus();
  }, [section, route.name]);

  const content =
    caller.error?.status === 401
      ? signIn()
      : caller.error
        ? offline(caller.error)
        : caller.data && html`<${Content} Page=${(route.name && section.Named) || section.Page} route=${route} />`;
  return html`<header class="side">
      <div class="brand"><img src="/console/icon.svg" alt="" width="26" />Sluice</div>
      <nav aria-label="Sections">
        ${SECTIONS.map((one) => html`<a href=${href([one.id])} aria-current=${one === section && 'page'}>${one.title}</a>`)}
      </nav>
      ${buttons(html`<button onClick=${switchTheme}>Light / dark</button>`, hasCredentials() && html`<button onClick=${() => setCredentials('')}>Sign out</button>`)}
    </header>
    <main tabindex="-1">${content}</main>
    <${Dialogs} />`;
}

/** @param {{Page: unknown, route: import('./route.js').Route}} props */
function Content({ Page, route }) {
  const cluster = useLoad(readCluster, []);
  return [
    health(cluster, Page === Home || Page === Cluster),
    html`<${Page} key=${route.section + route.name} ...${route} cluster=${cluster} />`,
  ];
}

function signIn() {
  const fields = {
    id: { label: 'Access key id', required: true, pattern: '[ -~]+' },
    secret: { label: 'Secret', type: 'password', required: true, pattern: '[ -~]+' },
  };
  return [
    heading('Sign in'),
    html`<form
      class="card narrow"
      onSubmit=${submitted(({ id, secret }) => setCredentials(`${id.trim()}:${secret.trim()}`))}
    >
      ${hasCredentials() && notice('bad', 'The key is unknown, or its secret is wrong.')}
      ${!isSecureContext && notice('warn', 'This connection is not encrypted, and each call carries the secret.')}
      ${inputs(fields)}${hint('The root key shows the cluster and makes other keys; it sees no messages.')}
      <button class="primary">Sign in</button>
    </form>`,
  ];
}

/** @param {Error} error */
const offline = (error) => [
  heading('Not connected'),
  notice('bad', error.message),
  hint('This page continues when the node answers. ', otherConsoles()),
];

function switchTheme() {
  const { style } = document.documentElement;
  const dark = style.colorScheme ? style.colorScheme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  style.colorScheme = dark ? 'light' : 'dark';
  localStorage.setItem('sluice-theme', style.colorScheme);
}

document.documentElement.style.colorScheme = localStorage.getItem('sluice-theme') ?? '';
addEventListener('keydown', (event) => {
  const search = document.querySelector('[type=search]');
  if (event.key === '/' && search instanceof HTMLElement && !document.activeElement?.matches('input, textarea')) {
    event.preventDefault();
    search.focus();
  }
});
render(html`<${App} />`, /** @type {HTMLElement} */ (document.getElementById('app')));
