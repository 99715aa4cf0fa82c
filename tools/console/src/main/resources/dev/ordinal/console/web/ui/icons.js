import { tags } from '../core/html.js';

const { path, svg } = tags;

/** Strokes on a grid of 20 by 20. */
const PATHS = {
  Overview: 'M2 10h3.5L8 4l4 12 2.5-6H18',
  'Pool map': 'M3 3h14v14H3zM3 10h14M7.7 3v14M12.3 3v14',
  Waiting: 'M10 2.5a7.5 7.5 0 1 0 0 15 7.5 7.5 0 0 0 0-15M10 6v4l3 2',
  Data: 'M3.5 5c0-3.3 13-3.3 13 0v10c0 3.3-13 3.3-13 0zM3.5 5c0 3.3 13 3.3 13 0M3.5 10c0 3.3 13 3.3 13 0',
  Journal: 'M4 2.5h12v15H4zM7 6.5h6M7 10h6M7 13.5h3.5',
  folder: 'M2.5 4.5H8l2 2.5h7.5v9h-15z',
  check: 'M4 10.5l4 4 8-9',
  alert: 'M10 3l8 14H2zM10 8.5v3.5M10 14.5v.1',
  close: 'M5 5l10 10M15 5 5 15',
  theme: 'M16.5 12A7 7 0 0 1 8 3.5 7 7 0 1 0 16.5 12z',
  arrow: 'M4 10h12M12 6l4 4-4 4',
};

export const icon = (name, strokes = PATHS[name]) =>
  svg({ class: 'icon', viewBox: '0 0 20 20', 'aria-hidden': 'true' }, path({ d: strokes }));
