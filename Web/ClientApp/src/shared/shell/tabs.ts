/** Each screen belongs to a tab, which stays marked there: so the way back is where the eye looks for it. */
export const TABS = {
  now: /^\/$/,
  study: /^\/(study|search)(\/|$)/,
  branch:
    /^\/(branch|activities|elections|posts|evaluations|find|groups|register|room|minutes|meeting|check-in|decisions)(\/|$)/,
  me: /^\/(me|points|services|ask|transfer|card|password|leave)(\/|$)/,
  desk: /^\/(org|desk|stats|census|console|summon|operate)(\/|$)/,
}
