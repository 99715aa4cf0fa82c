// A button that asks first, and says what its action will do.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { post } from '../core/api.js';
import { h, tags } from '../core/html.js';
import { useView } from '../core/view.js';
import { loaded, notice } from './states.js';

const { button, dialog, div, form, h2, input, label, li, ul } = tags;

const countField = (count, setCount) =>
  label({ class: 'field' }, 'Desired count',
    input({
      type: 'number',
      min: 0,
      required: true,
      defaultValue: count,
      onInput: ({ target }) => setCount(target.validity.valid ? target.valueAsNumber : NaN),
    }));

function Question({ request, isDangerous, onClose }) {
  const element = useRef();
  const [count, setCount] = useState(request.count);
  const [{ isSent, problem }, setProgress] = useState({});
  const isValid = !Number.isNaN(count);
  const asked = isValid ? { ...request, count } : request;
  const consequences = useView('consequences', asked);
  useLayoutEffect(() => element.current.showModal(), []);
  const act = async (event) => {
    event.preventDefault();
    setProgress({ isSent: true });
    try {
      await post('act', asked);
      element.current?.close();
    } catch (failure) {
      setProgress({ problem: failure });
    }
  };
  const { data, isLoading } = consequences;
  const isReady = isValid && data && !isLoading && !consequences.problem;
  return dialog({ ref: element, onClose, 'aria-labelledby': 'question' },
    form({ class: 'stack', onSubmit: act },
      h2({ id: 'question' }, data?.title ?? 'One moment'),
      count != null && countField(request.count, setCount),
      isValid
        ? loaded(consequences, ({ effects }) => ul({ class: 'effects' }, effects.map((effect) => li(effect))))
        : notice('warn', 'Enter a whole number, 0 or more'),
      problem && div({ role: 'alert' }, notice('bad', 'That did not work', problem.message)),
      div({ class: 'tools end' },
        button({ type: 'button', onClick: () => element.current.close() }, 'Cancel'),
        button({ class: isDangerous ? 'danger' : 'primary', disabled: !isReady || isSent }, (isValid && data?.button) || 'Confirm'))));
}

/** Shown only in the present, and only to viewers who may change the work of `share`, or else the whole cluster. */
export function Action({ name, request, share, isDangerous, page: { pulse, params } }) {
  const [isOpen, setOpen] = useState(false);
  const isAllowed = ['*', `${request.cluster}/*`, share && `${request.cluster}/${share}`].some((each) => pulse.owned.includes(each));
  if (!isAllowed || params.at) return null;
  return [
    button({ onClick: () => setOpen(true) }, `${name}…`),
    isOpen && h(Question, { request, isDangerous, onClose: () => setOpen(false) }),
  ];
}
