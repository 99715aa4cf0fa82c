import { bytes, counted, number } from '../core/format.js';

const thousandths = new Intl.NumberFormat(undefined, { maximumFractionDigits: 3 });

/** The use of a resource, such as "1.5 of 4 cores". */
export const USES = {
  cpu: ({ used, total }) => `${number(used / 1000)} of ${counted(total / 1000, 'core')}`,
  memory: ({ used, total }) => `${bytes(used * 2 ** 20)} of ${bytes(total * 2 ** 20)}`,
  gpu: ({ used, total }) => `${used < 100_000 ? thousandths.format(used / 1000) : number(used / 1000)} of ${counted(total / 1000, 'GPU')}`,
};
