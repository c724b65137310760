// What pages are made of. Preact writes every value as text.
import htm from 'htm';
import { h } from 'preact';
import { indented } from './format.js';
import { currentRoute, here, href } from './route.js';

/** @typedef {import('preact').ComponentChildren} Content */
/** @typedef {'good' | 'warn' | 'bad' | 'muted'} Tone */

export const html = htm.bind(h);

/** @type {(tone: Tone, text: string) => Content} */
export const badge = (tone, text) => html`<span class="badge ${tone}">${text}</span>`;

/** @type {(tone: Tone, ...text: Content[]) => Content} */
export const notice = (tone, ...text) =>
  html`<p class="notice ${tone}" role=${tone === 'bad' ? 'alert' : null}>${text}</p>`;

/** @param {Content[]} text */
export const hint = (...text) => html`<p class="muted">${text}</p>`;

/** @type {(target: string, text: Content) => Content} */
export const link = (target, text) => html`<a href=${target}>${text}</a>`;

/** @type {(kind: string, name: string, tab?: string) => Content} */
export const resourceLink = (kind, name, tab = '') => link(href([`${kind}s`, name, tab]), name);

/** @param {Content[]} all */
export const buttons = (...all) => html`<div class="buttons">${all}</div>`;

/** @param {Content[]} cards */
export const columns = (...cards) => html`<div class="columns">${cards}</div>`;

/** @type {(title: Content, ...actions: Content[]) => Content} */
export const heading = (title, ...actions) =>
  html`<div class="bar">
    <h1>${title}</h1>
    ${buttons(actions)}
  </div>`;

/** @type {(title: string, content: Content, ...actions: Content[]) => Content} */
export const card = (title, content, ...actions) =>
  html`<section class="card">
    ${
      title &&
      html`<div class="bar">
        <h2>${title}</h2>
        ${buttons(actions)}
      </div>`
    }${content}
  </section>`;

/** @param {string} text */
export const body = (text) => html`<pre tabindex="0">${indented(text)}</pre>`;

/** @param {string} text */
export const clipped = (text) => html`<code class="clipped">${text.slice(0, 200).trim() || '(blank)'}</code>`;

/** @type {(text: string, command: string) => Content} */
export const empty = (text, command) =>
  html`<div class="empty">
    <p>${text}</p>
    ${body(`sluice ${command}`)}
  </div>`;

/** @type {(share: number, tone?: Tone) => Content} */
export const loadBar = (share, tone) =>
  html`<span class="load ${tone ?? ''}"><span style=${{ width: `${100 * (share || 0)}%` }} /></span>`;

/**
 * In the browser's time zone.
 * @param {string | number} millis
 */
export const time = (millis) =>
  Number(millis) ? html`<time>${new Date(Number(millis)).toLocaleString('sv')}</time>` : '–';

/** @param {Record<string, Content>} values */
export const figures = (values) =>
  html`<dl class="figures">
    ${Object.entries(values).map(
      ([name, value]) =>
        html`<div>
          <dt>${name}</dt>
          <dd>${value}</dd>
        </div>`,
    )}
  </dl>`;

/**
 * Leaves out empty values.
 * @param {Record<string, Content>} values
 */
export const facts = (values) =>
  html`<dl class="facts">
    ${Object.entries(values).map(
      ([name, value]) =>
        value &&
        html`<dt>${name}</dt>
          <dd>${value}</dd>`,
    )}
  </dl>`;

/**
 * @template T
 * @param {T[]} rows
 * @param {Record<string, (row: T) => Content>} cells by heading; one that begins with # is a column of numbers
 * @param {Content} [ifNone]
 */
export function table(rows, cells, ifNone) {
  if (!rows.length) return ifNone;
  const all = Object.entries(cells).map(([title, cell]) => ({
    title: title.replace('#', ''),
    cell,
    style: title.startsWith('#') ? 'number' : null,
  }));
  return html`<div class="scroll" tabindex="0">
    <table>
      <thead>
        <tr>
          ${all.map(({ title, style }) => html`<th class=${style}>${title === 'Actions' ? html`<span class="unseen">${title}</span>` : title}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.map(
          (row) =>
            html`<tr>
              ${all.map(({ title, cell, style }) => html`<td class=${style} data-label=${title === 'Actions' ? null : title}>${cell(row)}</td>`)}
            </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}

/**
 * Links for the parameter `page`.
 * @param {string | false} next empty on the last page
 */
export function pager(next) {
  const later = currentRoute().query.page;
  return (
    (later || next) &&
    html`<div class="bar">
      ${later && link(here({ page: '' }), 'First page')}${next && link(here({ page: next }), 'Next page')}
    </div>`
  );
}

/**
 * @template T
 * @param {import('./load.js').Loading<T>} state
 * @param {(data: T) => Content} show
 */
export function loaded({ data, error }, show) {
  if (error) return notice(error.status === 403 ? 'muted' : 'bad', error.message);
  return data === undefined ? html`<p class="muted" aria-busy="true">Loading…</p>` : show(data);
}

/** @typedef {import('./route.js').Route & {resource: Api.ResourceSummary}} TabProps */

/**
 * Shows the tab that the URL names, or the first.
 * @param {Record<string, (props: TabProps) => Content>} views by title
 * @param {TabProps} props
 */
export function tabs(views, props) {
  const all = Object.entries(views).map(([title, View]) => ({
    title,
    View,
    id: title.toLowerCase().replace(' ', '-'),
  }));
  const open = all.find(({ id }) => id === props.tab) ?? all[0];
  return [
    props.resource.readFailure && notice('bad', props.resource.readFailure),
    html`<nav class="tabs" aria-label="Views">
      ${all.map((tab) => html`<a href=${href([props.section, props.name, tab.id])} aria-current=${tab === open && 'page'}>${tab.title}</a>`)}
    </nav>`,
    h(open.View, props),
  ];
}

/**
 * The user or role on whose behalf work runs.
 * @param {string} arn empty if that is not known
 */
export function creator(arn) {
  return arn ? arn.slice(arn.lastIndexOf(':') + 1) : '–';
}
