/** The right options of a question, whether it has one or several. */
export const rightOf = (it: { right?: number; rightOnes?: number[] }) =>
  it.rightOnes ?? (it.right === undefined ? [] : [it.right])

export const chosenOf = (it: { choice?: number; choices?: number[] }) =>
  it.choices ?? (it.choice === undefined ? [] : [it.choice])

export const rightWords = (it: { options: string[]; right?: number; rightOnes?: number[] }) =>
  rightOf(it)
    .map((at) => it.options[at])
    .join(' / ')

export const toggled = (chosen: number[], at: number) =>
  chosen.includes(at) ? chosen.filter((it) => it !== at) : [...chosen, at]
