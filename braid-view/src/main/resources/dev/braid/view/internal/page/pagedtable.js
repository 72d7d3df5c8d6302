// A table that sorts by its columns and shows one page at a time.

import { number } from './text.js';
import { element, fill, table } from './dom.js';

/**
 * The table in a section, which also has an output and two buttons with data-turn. A column is { name, cell(item), key(item) }, and
 * `isDescending` if its largest values come first. Items are numbers.
 */
export class PagedTable {
  #section;
  #length;  // of a page
  #items = [];  // in their order in the table
  #columns = [];
  #note = '';
  #page = 0;
  #sorted;  // the name of a column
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

  /** Goes to the first page, with the next `show`. */
  rewind() {
    this.#page = 0;
  }

  /** `note` stands behind the numbers of the rows. */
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

  /** A second time the other way round. */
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
