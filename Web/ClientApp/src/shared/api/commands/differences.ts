import type { Command } from './command'

/** The fields of one version of a command that are otherwise in another version. */
export const differences = (one: Command, other: Command): string[] =>
  one.shown?.filter((it) => other.shown && !other.shown.includes(it)) ?? []
