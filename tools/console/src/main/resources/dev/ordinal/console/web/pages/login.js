import { useState } from 'preact/hooks';
import { tags } from '../core/html.js';
import { logIn } from '../core/session.js';
import { notice } from '../ui/states.js';

const { button, div, form, h1, img, input, label, main, p } = tags;

export function LoginPage({ session }) {
  const [failure, setFailure] = useState();
  const submit = (event) => {
    event.preventDefault();
    logIn(event.target.elements.token.value).catch((problem) => setFailure(problem.message));
  };
  const message = failure ?? session.message;
  const isOffline = session.state === 'offline';
  return main({ class: 'login' },
    form({ class: 'card stack', onSubmit: submit },
      img({ src: '/icon.svg', alt: '' }),
      h1(isOffline ? 'Ordinal' : 'Log in to Ordinal'),
      message && div({ role: 'alert' }, notice('bad', isOffline ? 'Not available' : 'Not logged in', message)),
      !isOffline && session.mode === 'LOGIN' && [
        label({ class: 'field' }, 'Token', input({ name: 'token', type: 'password', required: true, autocomplete: 'off' })),
        button({ class: 'primary' }, 'Log in'),
        p({ class: 'note' }, 'Paste a token that the store accepts, or install your client certificate in this '
          + 'browser and load the page again. You get the rights that the store gives you.'),
      ]));
}
