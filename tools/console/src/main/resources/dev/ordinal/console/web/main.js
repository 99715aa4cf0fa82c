// Starts the console with only the pages of the store.
import { start } from './app.js';

start();
