/** How many rows stay in the document at most, and how many when it is cut: 5,000 messages scroll like 80. */
export const MAX_ROWS = 80
export const KEPT_ROWS = 60
/** The window moves by so few that a slow phone draws them within a frame. */
export const STEP_ROWS = 3

/** The part [from, to) of a long list that is drawn. Pure; the component tells it what happened. */
export class ListWindow {
  from = 0
  to = 0

  constructor(private length = 0) {
    this.toEnd()
  }

  get atEnd(): boolean {
    return this.to === this.length
  }

  toEnd(): void {
    this.to = this.length
    this.from = Math.max(0, this.length - KEPT_ROWS)
  }

  /** Draws the rows around one. */
  around(index: number): void {
    this.from = Math.max(0, Math.min(index - KEPT_ROWS / 2, this.length - KEPT_ROWS))
    this.to = Math.min(this.length, this.from + KEPT_ROWS)
  }

  /** The list is now `length` long, `added` of it new at the front. Who does not follow keeps the rows that are drawn. */
  grown(length: number, added: number, following: boolean): void {
    this.length = length
    this.from = Math.min(length, this.from + added)
    this.to = Math.min(length, this.to + added)
    if (!following) return
    this.to = length
    this.cutTop()
  }

  /** Draws earlier rows. False: all that are here are drawn. */
  up(): boolean {
    if (this.from === 0) return false
    this.from = Math.max(0, this.from - STEP_ROWS)
    if (this.to - this.from > MAX_ROWS) this.to = this.from + KEPT_ROWS
    return true
  }

  down(): boolean {
    if (this.atEnd) return false
    this.to = Math.min(this.length, this.to + STEP_ROWS)
    this.cutTop()
    return true
  }

  private cutTop(): void {
    if (this.to - this.from > MAX_ROWS) this.from = this.to - KEPT_ROWS
  }
}
