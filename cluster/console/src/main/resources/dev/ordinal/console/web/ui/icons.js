import { tags } from '../core/html.js';

const { path, svg } = tags;

/** Strokes on a grid of 20 by 20. */
const PATHS = {
  Overview: 'M2 10h3.5L8 4l4 12 2.5-6H18',
  Cluster: 'M3 3h5.5v5.5H3zM11.5 3H17v5.5h-5.5zM3 11.5h5.5V17H3zM11.5 11.5H17V17h-5.5z',
  Services: 'M10 2.5 18 7l-8 4.5L2 7zM2 12.5 10 17l8-4.5',
  Tasks: 'M10 2 17 6v8l-7 4-7-4V6zM3 6l7 4 7-4M10 10v8',
  Jobs: 'M3 5.5 4.5 7 7 4M3 13.5 4.5 15 7 12M10.5 5.5H17M10.5 13.5H17',
  Shares: 'M10 2.5a7.5 7.5 0 1 0 0 15 7.5 7.5 0 0 0 0-15V10l6.5 3.8M10 10l-6 4.5',
  Schedulers: 'M2.5 5.5H6l7 9h4.5M2.5 14.5H6l7-9h4.5M15.5 3l2.5 2.5L15.5 8M15.5 12l2.5 2.5-2.5 2.5',
  Data: 'M3.5 5c0-3.3 13-3.3 13 0v10c0 3.3-13 3.3-13 0zM3.5 5c0 3.3 13 3.3 13 0M3.5 10c0 3.3 13 3.3 13 0',
  Journal: 'M4 2.5h12v15H4zM7 6.5h6M7 10h6M7 13.5h3.5',
  folder: 'M2.5 4.5H8l2 2.5h7.5v9h-15z',
  check: 'M4 10.5l4 4 8-9',
  alert: 'M10 3l8 14H2zM10 8.5v3.5M10 14.5v.1',
  close: 'M5 5l10 10M15 5 5 15',
  theme: 'M16.5 12A7 7 0 0 1 8 3.5 7 7 0 1 0 16.5 12z',
  arrow: 'M4 10h12M12 6l4 4-4 4',
};

export const icon = (name) =>
  svg({ class: 'icon', viewBox: '0 0 20 20', 'aria-hidden': 'true' }, path({ d: PATHS[name] }));
