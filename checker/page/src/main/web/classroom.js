/** The teacher's settings and the current vote. They last until the page is closed. */
export const classroom = {
  /** Whether the class votes on the outcome before each step. */
  asks: false,
  /** @type {number[]} the number of votes for each outcome */
  votes: [],
  /** @type {string | null} the result of the vote on the step shown */
  outcome: null,
  large: false,
  /** Whether the teacher's menu is open. */
  open: false,
  /** The result of the last action in the menu, the text that it has copied, and the address at which it was taken. */
  note: '',
  copy: '',
  address: '',
};
