import { number } from '../core/format.js';
import { tags } from '../core/html.js';
import { change, linkHere } from '../core/route.js';

const { a, button, div, span, table: element, tbody, td, th, thead, tr } = tags;

/**
 * A table. Each column is [heading, cell, classes], where the class `number` aligns to the right
 * and `wide` hides the column on a phone. `idOf` keeps the focus on a row while others come and go.
 */
export const table = (name, columns, rows, idOf = (_, index) => index) =>
  div({ class: 'table', role: 'group', 'aria-label': name, tabIndex: 0 },
    element(
      thead(tr(columns.map(([heading, , classes]) => th({ scope: 'col', class: classes }, heading)))),
      tbody(rows.map((row, index) =>
        tr({ key: idOf(row, index) }, columns.map(([, cell, classes]) => td({ class: classes }, cell(row))))))));

/** The buttons under a list in key order. This page begins at the key `first`, and the following one at `next`. */
export const keyPager = (first, next) =>
  (next || first) && div({ class: 'pager' },
    first && a({ class: 'button', href: linkHere({ first: null }) }, 'First page'),
    button({ disabled: !next, onClick: () => change({ first: next }) }, 'Next'));

/** The buttons under one page of a long list. `all` exceeds its total if the list was cut. */
export function pager({ total, offset, size }, turn = (next) => change({ offset: next || null }), all = total) {
  if (total <= size && all === total) return null;
  const end = Math.min(total, offset + size);
  const turnTo = (next) => (event) => {
    const list = event.target.parentElement.previousElementSibling;
    // A keyboard user keeps the focused button in view.
    if (event.detail > 0 && list.getBoundingClientRect().top < 0) list.scrollIntoView();
    turn(next);
  };
  return div({ class: 'pager' },
    span(`${number(offset + 1)}–${number(end)} of ${all > total ? 'the first ' : ''}${number(total)}`),
    button({ disabled: offset === 0, onClick: turnTo(Math.max(0, offset - size)) }, 'Previous'),
    button({ disabled: end === total, onClick: turnTo(end) }, 'Next'));
}
