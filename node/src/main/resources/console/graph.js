// Boxes and arrows, from left to right.
import { html } from './parts.js';

/** @typedef {{id: string, title: string, detail: string, href?: string, tone?: string}} Box */
/** @typedef {{from: string, to: string, style?: string}} Arrow */

const [WIDTH, HEIGHT, COLUMN, ROW] = [196, 54, 264, 68];

/**
 * Puts each box right of all that feed it, and level with the first of them where there is room.
 * @param {Box[]} boxes
 * @param {Arrow[]} arrows
 */
function layout(boxes, arrows) {
  const [into, outOf] = [Map.groupBy(arrows, ({ to }) => to), Map.groupBy(arrows, ({ from }) => from)];
  /** @type {Map<string, number>} */
  const depths = new Map();
  /** @type {(id: string) => number} */
  const depth = (id) => {
    if (!depths.has(id)) {
      depths.set(id, -1); // ends a cycle
      depths.set(id, Math.max(0, ...(into.get(id) ?? []).map(({ from }) => depth(from) + 1)));
    }
    return depths.get(id) ?? 0;
  };
  /** @type {Map<string, {x: number, y: number}>} */
  const places = new Map();
  let row = 0;
  /** @param {string} id */
  function place(id) {
    if (places.has(id)) return;
    const own = row;
    places.set(id, { x: depth(id) * COLUMN, y: own * ROW });
    outOf
      .get(id)
      ?.filter(({ to }) => depth(to) > depth(id))
      .forEach(({ to }) => place(to));
    row = Math.max(row, own + 1);
  }
  boxes.toSorted((a, b) => depth(a.id) - depth(b.id)).forEach(({ id }) => place(id));
  return {
    at: (/** @type {string} */ id) => places.get(id) ?? { x: 0, y: 0 },
    width: Math.max(...depths.values()) * COLUMN + WIDTH,
    height: row * ROW,
  };
}

/**
 * @param {Box[]} boxes
 * @param {Arrow[]} arrows between those boxes
 */
export function graph(boxes, arrows) {
  const { at, width, height } = layout(boxes, arrows);
  const paths = arrows.map(({ from, to, style }) => {
    const [x1, y1, x2, y2] = [at(from).x + WIDTH, at(from).y + HEIGHT / 2, at(to).x, at(to).y + HEIGHT / 2];
    const gap = COLUMN - WIDTH;
    return html`<path
      class=${style}
      d=${`M${x1} ${y1} c${gap / 2} 0 ${gap / 4} ${y2 - y1} ${gap - 8} ${y2 - y1} H${x2} m-6 -4 l6 4 l-6 4`}
    />`;
  });
  const shown = boxes.map(({ id, title, detail, href, tone }) => {
    const style = { left: `${at(id).x}px`, top: `${at(id).y}px`, width: `${WIDTH}px`, height: `${HEIGHT}px` };
    const targets = arrows
      .filter(({ from }) => from === id)
      .map(({ to }) => to)
      .join(', ');
    return html`<${href ? 'a' : 'div'} class="box ${tone ?? ''}" href=${href} title=${title} style=${style}
      ><b class="clipped">${title}</b
      ><small class="clipped muted">${detail}</small
      >${targets && html`<span class="unseen clipped">leads to ${targets}</span>`}<//
    >`;
  });
  return html`<div class="scroll" tabindex="0">
    <div class="graph" style=${{ width: `${width}px`, height: `${height}px` }}>
      <svg aria-hidden="true">${paths}</svg>${shown}
    </div>
  </div>`;
}
