/** The teacher's settings and the current vote. They last until the page is closed. */
export const classroom = {
  /** Whether the class votes on the outcome before each step. */
  asks: false,
  /** @type {number[]} the number of votes for each outcome */
  votes: [],
  /** @type {{at: number, text: string} | null} the result of the last vote, and the number of its step */
  outcome: null,
  large: false,
  /** Whether the teacher's menu is open. */
  open: false,
  /** The result of the last action in the menu, the text that it has copied, and the address at which it was taken. */
  note: '',
  copy: '',
  address: '',
};
