// What other pages add to those of the store. `start` in app.js sets it once.
export const extras = {
  /** Entries of the navigation, as in app.js. One with `applies(pulse)` shows its `absent` notice otherwise. */
  sections: [],
  /** The parameters that stay when the viewer goes to another page. */
  kept: [],
  /** More properties for each page, from the parameters and the pulse. */
  pageProperties: () => ({}),
  /** A control above the navigation. */
  sideControl: () => null,
  /** A card of the overview, from its view. */
  overviewCard: () => null,
  /** More links of a transaction, from the pulse and the parameters of its moment. */
  momentLinks: () => null,
};
