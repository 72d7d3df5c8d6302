// A sortable, paginated table.

import { number } from './text.js';
import { element, fill, table } from './dom.js';

/**
 * Controls a section that contains a table, an output element and two paging buttons with a data-turn attribute. Items are numbers. A
 * column is { name, cell(item), key(item) }, plus `isDescending` if it sorts in descending order by default.
 */
export class PagedTable {
  #section;
  #length;  // the number of rows per page
  #items = [];  // all items, in display order
  #columns = [];
  #note = '';
  #page = 0;
  #sorted;  // the name of the sort column
  #isReversed = false;

  constructor(section, length, sorted) {
    this.#section = section;
    this.#length = length;
    this.#sorted = sorted;
    section.addEventListener('click', ({ target: { dataset: { sort, turn } } }) => {
      if (sort) this.#sortBy(sort);
      else if (turn) this.#turn(Number(turn));
    });
  }

  /** Resets the table to its first page. Takes effect on the next call to `show`. */
  rewind() {
    this.#page = 0;
  }

  /** Shows the items. `note` is appended to the row count. */
  show(items, columns, note = '') {
    this.#items = Int32Array.from(items);
    this.#columns = columns;
    this.#note = note;
    this.#sort();
  }

  #turn(pages) {
    this.#page += pages;
    this.#draw();
  }

  /** Sorts by a column, or reverses the order if the table is already sorted by that column. */
  #sortBy(name) {
    this.#isReversed = name === this.#sorted && !this.#isReversed;
    this.#sorted = name;
    this.rewind();
    this.#sort();
  }

  get #column() {
    return this.#columns.find(column => column.name === this.#sorted) ?? this.#columns[0];
  }

  get #isDescending() {
    return Boolean(this.#column.isDescending) !== this.#isReversed;
  }

  #sort() {
    const { key } = this.#column, keys = [], sign = this.#isDescending ? -1 : 1;
    for (const item of this.#items) keys[item] = key(item);
    this.#items.sort((a, b) => {
      if (keys[a] < keys[b]) return -sign;
      if (keys[a] > keys[b]) return sign;
      return a - b;
    });
    this.#draw();
  }

  #draw() {
    const section = this.#section, all = this.#items.length;
    const lastPage = Math.max(0, Math.ceil(all / this.#length) - 1);
    this.#page = Math.min(lastPage, Math.max(0, this.#page));
    const from = this.#page * this.#length;
    const items = [...this.#items.subarray(from, from + this.#length)];
    const headings = this.#columns.map(column => this.#heading(column));
    table(section.querySelector('table'), headings, items.map(item => this.#columns.map(({ cell }) => cell(item))));
    fill(section.querySelector('output'), all ? `${number(from + 1)}–${number(from + items.length)} of ${number(all)}` : 'None', this.#note);
    const [back, on] = section.querySelectorAll('[data-turn]');
    back.disabled = this.#page === 0;
    on.disabled = this.#page === lastPage;
  }

  #heading(column) {
    const direction = this.#isDescending ? 'descending' : 'ascending';
    return element('th', { scope: 'col', 'aria-sort': column === this.#column ? direction : undefined },
      element('button', { 'data-sort': column.name, 'data-key': this.#section.id + column.name }, column.name));
  }
}
