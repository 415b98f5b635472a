/** The teacher's settings and the current vote. Large type outlasts a reload. */
export const classroom = {
  /** Whether the class votes on the outcome before each step. */
  asks: false,
  /** @type {number[]} the number of votes for each outcome */
  votes: [],
  /** @type {{votes: number[], address: string} | null} the last vote, with the address after its step */
  vote: null,
  large: history.state?.large === true,
  /** Whether the teacher's menu is open. */
  open: false,
  /** The result of the last action in the menu, the text that it has copied, and the address at which it was taken. */
  note: '',
  copy: '',
  address: '',
};
