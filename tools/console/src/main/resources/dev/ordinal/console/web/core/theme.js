// Light or dark: as the system says, unless the viewer has chosen.
import { shared } from './state.js';

const STORED = 'ordinal-theme';
const system = matchMedia('(prefers-color-scheme: dark)');
const theme = shared();

function apply() {
  const name = localStorage.getItem(STORED) ?? (system.matches ? 'dark' : 'light');
  document.documentElement.dataset.theme = name;
  theme.set(name);
}

export const useTheme = theme.use;

export function toggleTheme() {
  localStorage.setItem(STORED, theme.get() === 'dark' ? 'light' : 'dark');
  apply();
}

/** A colour of theme.css, for a canvas. */
export const colour = (name) =>
  getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();

system.addEventListener('change', apply);
apply();
